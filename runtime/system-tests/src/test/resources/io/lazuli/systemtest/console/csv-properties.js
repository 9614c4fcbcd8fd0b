// Properties of the console's CSV modules. Evaluated in a page of the console; gives the list of what went wrong.
async seed => {
  const { TYPES, doubleText, fromJson, toJson } = await import('/console/views/tables/values.js');
  const { CsvError, RecordParser, detectEncoding } = await import('/console/views/tables/csv/records.js');
  const { detectLayout } = await import('/console/views/tables/csv/layout.js');
  const { answered, guessReadings, isOpen, readEntities, survey } = await import('/console/views/tables/csv/read.js');
  const { CsvWriter } = await import('/console/views/tables/csv/write.js');

  let state = seed | 1;
  const below = bound => {
    state ^= state << 13;
    state ^= state >>> 17;
    state ^= state << 5;
    return (state >>> 0) % bound;
  };
  const pick = choices => choices[below(choices.length)];
  const times = (count, make) => Array.from({ length: count }, make);
  const bits = count => new DataView(new Uint8Array(times(count, () => below(256))).buffer);
  const hex = count => times(count, () => below(16).toString(16)).join('');
  const KEY_PIECES = ['a', ' ', ',', ';', '"', "'", "'", '=', '+', '-', '@', '|', '1', 'é', '😀', '\ufeff', '＝', 'null'];
  const PIECES = [...KEY_PIECES, '\r', '\n', '\r\n', '\t', '\0', '\\'];
  const NAMES = ['a', 'A', 'partitionkey', 'Row_Key', 'timestamp', '__proto__', 'größe', 'type', 'x\ufeff'];
  const text = pieces => times(below(5), () => pick(pieces)).join('');
  const VALUES = {
    String: () => text(PIECES),
    Int32: () => String(bits(4).getInt32(0)),
    Int64: () => String(pick([bits(8).getBigInt64(0), 1n, -(2n ** 63n)])),
    Double: () => doubleText(pick([bits(8).getFloat64(0), 1, 0, -0, NaN, Infinity, -Infinity, 5e-324, 1e21, 1.234])),
    Boolean: () => pick(['true', 'false']),
    DateTime: () => `${1601 + below(8399)}-02-28T23:59:59${pick(['', '.1', '.0000001', '.9999999'])}Z`,
    Guid: () => [8, 4, 4, 4, 12].map(hex).join('-'),
    Binary: () => btoa(String.fromCharCode(...times(below(5), () => pick([0xfb, below(256)])))),
  };
  const entity = () => ({
    partitionKey: text(KEY_PIECES), rowKey: text(KEY_PIECES), timestamp: '2024-01-01T00:00:00.0000000Z',
    properties: new Map(times(below(5), () => pick(TYPES)).map(type => [pick(NAMES), { type, text: VALUES[type]() }])),
  });
  const shown = ({ partitionKey, rowKey, properties }) =>
    [partitionKey, rowKey, ...[...properties].map(([name, value]) => `${name} ${value.type} ${value.text}`).sort()];

  const failures = [];
  const expect = (what, actual, expected) => {
    const [is, should] = [actual, expected].map(value => JSON.stringify(value));
    if (is !== should) failures.push(`${what}: ${is.slice(0, 500)} instead of ${should.slice(0, 500)}`);
  };
  const refusal = error => (error instanceof CsvError ? error.message : error.stack);
  /** `answer` is the label, up to its brackets, that is chosen at each question. Without one it gives the first question. */
  const read = async (file, answer) => {
    const layout = await detectLayout(file, await detectEncoding(file) ?? 'Windows-1252');
    layout.readings = await guessReadings(file, layout);
    for (const [index, reading] of [...layout.readings].filter(([, one]) => isOpen(one))) {
      const labels = reading.question.answers.map(({ label }) => label);
      if (!answer) return `${reading.question.text}? ${labels.join(' | ')}`;
      layout.readings.set(index, answered(reading, labels.findIndex(label => label === answer || label.startsWith(`${answer} (`))));
    }
    const all = [];
    for await (const rows of readEntities(file, layout)) all.push(...rows);
    return all.map(row => (row.entity ? shown(row.entity) : `${row.line}: ${row.problem}`));
  };
  const parse = pieces => {
    const parser = new RecordParser({ delimiter: ',' });
    try {
      return [...pieces.flatMap(piece => [...parser.push(piece)]), ...parser.end()];
    } catch (error) {
      return refusal(error);
    }
  };

  // The last table is longer than one slice of a file.
  for (const size of [...times(40, () => below(12)), 4000]) {
    const entities = times(size, entity);
    const writer = new CsvWriter();
    entities.forEach(one => writer.add(one));
    const file = writer.toBlob();
    expect('written and read', await read(file), entities.map(shown));
    expect('as JSON', entities.map(one => shown(fromJson(JSON.parse(toJson(one))))), entities.map(shown));
    const cells = parse([await file.text()]).flatMap(record => record.cells);
    expect('formulas', cells.filter(cell => /^\s*[=+@-]/.test(cell) && !Number.isFinite(Number(cell))), []);
  }
  for (let round = 0; round < 2000; round++) {
    const noise = times(below(12), () => pick(['a', ' ', ',', '"', '"', '\r', '\n'])).join('');
    expect(`${JSON.stringify(noise)} in pieces`, parse([...noise]), parse([noise]));
  }

  const plain = 'PartitionKey,RowKey,Name,Zip,Count\np,1,"Zoë\t€",007,5\n';
  const units = (littleEndian, string) => Uint8Array.from([...string].flatMap(char => {
    const code = char.charCodeAt(0);
    return littleEndian ? [code & 255, code >> 8] : [code >> 8, code & 255];
  }));
  for (const [form, bytes] of Object.entries({
    'UTF-8': plain,
    'UTF-16LE': units(true, '\ufeff' + plain),
    'UTF-16BE without a mark': units(false, plain),
    'Windows-1252': Uint8Array.from(plain, char => (char === '€' ? 0x80 : char.charCodeAt(0))),
    'semicolons, CRLF': 'sep=;\r\n' + plain.replaceAll(',', ';').replaceAll('\n', '\r\n'),
    'tabs, CR': plain.replaceAll(',', '\t').replaceAll('\n', '\r'),
    'blanks behind commas': plain.replaceAll(',', ', '),
    'title, empty rows, letter case': `Report,,,,\n\n${plain.replace('PartitionKey,RowKey', 'partition key,ROWKEY')},,,,`,
  })) {
    expect(form, await read(new Blob([bytes])), [['p', '1', 'Count Int32 5', 'Name String Zoë\t€', 'Zip String 007']]);
  }
  expect('Storage Explorer', await read(new Blob(['PartitionKey,RowKey,n,n@type\np,1,1,Edm.Int64\np,2,2,\np,3,null,Int64'])),
    [['p', '1', 'n Int64 1'], ['p', '2', 'n Int64 2'], ['p', '3']]);
  expect('lines of problems', await read(new Blob(['PartitionKey,RowKey,n,n@type\np,1,"a\r\nb",String\np,2,2023-02-30,DateTime'])),
    [['p', '1', 'n String a\r\nb'], '4: n: “2023-02-30” is no DateTime. Write a day that exists, with four digits for its '
      + 'year, as in 2024-12-31T23:59:00Z or 31.12.2024.']);
  const column = async (cells, { heading = 'v', delimiter = ';', answer } = {}) => {
    const lines = [['PartitionKey', 'RowKey', heading], ...cells.map((cell, row) => ['p', row, `"${cell}"`])];
    const rows = await read(new Blob([lines.map(line => line.join(delimiter)).join('\n')]), answer);
    return Array.isArray(rows) ? rows.map(row => (Array.isArray(row) ? row[2].slice(heading.length + 1) : row)).join(', ') : rows;
  };
  const TEXT = 'Text, as it is written';
  for (const [cells, expected, options] of [
    [['1.9', '1.10'], 'String 1.9, String 1.10'],
    [['1.10'], 'String 1.10', { heading: 'Version' }],
    [['2024.1.2'], 'String 2024.1.2', { heading: 'Version' }],
    [['2024.1.2'], 'DateTime 2024-01-02T00:00:00Z', { heading: 'ReleaseDate' }],
    [['0.25'], 'Double 0.25', { heading: 'Conversion' }],
    [['5E-01', '1.25E+03'], 'Double 0.5, Double 1250.0'],
    [['1.10', '1.11'], `1.10? The number 1.1 | ${TEXT}`],
    [['19.90', '5.00'], 'Double 19.9, Double 5.0', { heading: 'Price' }],
    [['1.5', '2.0', '3'], 'Double 1.5, Double 2.0, Double 3.0'],
    [['1.500', '7'], `1.500? The number 1.5 | The number 1500 (thousands) | ${TEXT}`, { delimiter: ',' }],
    [['1.500', '7'], 'Int32 1500, Int32 7', { answer: 'The number 1500' }],
    [['1.500', '1.234,56'], 'Double 1500.0, Double 1234.56'],
    [['1,500', '1,234.56'], 'Double 1500.0, Double 1234.56', { delimiter: ',' }],
    [['1,5'], `1,5? The number 1.5 | ${TEXT}`, { delimiter: ',' }],
    [['1,5', '2.5'], 'String 1,5, String 2.5'],
    [['192.168.100.200'], `192.168.100.200? The number 192168100200 (thousands) | ${TEXT}`],
    [['01067', '10115'], 'String 01067, String 10115'],
    [['+4917012345', '1E5'], 'String +4917012345, String 1E5'],
    [['9007199254740993'], 'Int64 9007199254740993'],
    [['9007199254740993', '0.5'], 'String 9007199254740993, String 0.5'],
    [['89490200001234567890'], 'String 89490200001234567890'],
    [['0.12345678901234567891'], 'String 0.12345678901234567891'],
    [['25.12.2026', '1.2.2026 9:30'], 'DateTime 2026-12-25T00:00:00Z, DateTime 2026-02-01T09:30:00Z'],
    [['1/2/2026', '12/25/2026 1:05 PM'], 'DateTime 2026-01-02T00:00:00Z, DateTime 2026-12-25T13:05:00Z'],
    [['01/02/2026'], `01/02/2026? 2026-02-01 (day first) | 2026-01-02 (month first) | ${TEXT}`],
    [['01/02/2026'], 'DateTime 2026-02-01T00:00:00Z', { answer: '2026-02-01' }],
    [['13/02/2026', '02/13/2026'], 'String 13/02/2026, String 02/13/2026'],
    [['25-Dec-2026', '2026-12-25 01:00:00+01'], 'DateTime 2026-12-25T00:00:00Z, DateTime 2026-12-25T00:00:00Z'],
    [['25.12.26'], 'String 25.12.26'],
    [['112,50', '3'], 'Double 112.5, Double 3.0'],
    [['100 €', 'CHF 200'], 'String 100 €, String CHF 200', { heading: 'Price' }],
    [['--03-12', '1970-01-02'], 'String --03-12, String 1970-01-02'],
  ]) {
    expect(cells.join(' and '), await column(cells, options), expected);
  }
  expect('a Double of a spreadsheet', await read(new Blob(['PartitionKey;RowKey;n;n@type\np;1;1.500;Double'])),
    '1.500? The number 1.5 | The number 1500 (thousands)');
  // A column of any country is read right, or the right reading is among the answers.
  for (let round = 0; round < 60; round++) {
    const format = new Intl.NumberFormat(pick(['en-US', 'de-DE', 'de-CH', 'fr-FR', 'sv-SE', 'en-IN']));
    const numbers = times(1 + below(3), () => (below(10 ** (1 + below(8))) - 5) / 10 ** below(4));
    const cells = numbers.map(number => format.format(number));
    const [, asked] = /^(.*)\? /.exec(await column(cells)) ?? [];
    const answer = asked && `The number ${numbers[cells.indexOf(asked)]}`;
    const values = await column(cells, { answer });
    expect(cells.join(' and '), values.split(', ').map(value => Number(value.replace(/^(Int\d+|Double) /, ''))), numbers);
  }
  const MOVED = 'The header has 4 cells, this row has 5. Put quotes around a cell that holds the delimiter.';
  expect('a comma moves a row', await read(new Blob(['PartitionKey,RowKey,n,note\np,a,112,50,\np,b,7,\n'])),
    [`2: ${MOVED}`, ['p', 'b', 'n Int32 7']]);
  expect('each row ends in a comma', await read(new Blob(['PartitionKey,RowKey,n,m\np,a,112,50,\n'])),
    [['p', 'a', 'm Int32 50', 'n Int32 112']]);
  expect('commas move all rows', (await detectLayout(new Blob(['Name,Price\nA,112,50\nB,3,20\n']), 'UTF-8')).header,
    ['Name', 'Price']);
  const typed = new Blob(['sep=,\nReport\nPartitionKey,RowKey,a,a@type,b,b@type,c,c@type\n'
    + 'p,1,007,Int32,9007199254740993,Double,0.30000000000000004,Double']);
  const layout = await detectLayout(typed, 'UTF-8');
  layout.readings = await guessReadings(typed, layout);
  expect('what is not kept', [layout.title, ...(await survey(typed, layout)).losses], ['Report',
    ['a', 'in line 4, “007” becomes 7'], ['b', 'in line 4, “9007199254740993” becomes 9007199254740992.0']]);
  for (const [start, cause] of [['\ufeffBEGIN:VCARD\r\nFN:Ada', 'vCards'], [units(true, '\ufeffBEGIN:VCARD\r\n'), 'vCards'],
    ['%PDF-1.7\n', 'PDF'], ['[{"a": 1}]', 'JSON'], ['<html><table>', 'HTML'], ['PK\x03\x04', 'workbook']]) {
    expect(cause, String(await read(new Blob([start])).catch(refusal)).includes(cause), true);
  }
  expect('an open quote', await read(new Blob(['PartitionKey,RowKey\np,1\np,"2\n'])).catch(refusal),
    'Line 3: A quote begins here and is never closed.');
  return failures.slice(0, 10);
}
