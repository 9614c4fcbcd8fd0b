// What the start of a CSV file says about the rest: delimiter, header, and what each column is. No DOM.
import { SYSTEM_NAMES, quoted, toName } from '../values.js';
import { CsvError, DELIMITERS, RecordParser, readText } from './records.js';

/** So many rows are searched for the header. Titles may stand above it. */
const MAX_HEAD_RECORDS = 20;
const TYPE_SUFFIX = /@(odata\.)?type$/i;

const trimmed = cell => cell.replace(/^[ \t\u00a0]+|[ \t\u00a0]+$/g, '');
const loose = cell => cell.toLowerCase().replace(/[\s_-]/g, '');
export const isBlank = cells => cells.every(cell => cell.trim() === '');
/** Whether two of these cells may be the halves of a number such as 112,50 that stands without quotes. */
export const hasHalves = cells =>
  cells.some((cell, index) => /^-?\d[\d.]*$/.test(cell) && /^\d{1,3}(\.\d+)?$/.test(cells[index + 1]));

/**
 * The layout of a Blob: {encoding, delimiter, padded, title, mayHaveHalves, headerLine, header, partitionKey, rowKey, guarded,
 * readings}. `title` is the first line above the header, or ''. `mayHaveHalves` says whether empty cells beyond the header can
 * mean that a comma within a number has moved the row.
 * The caller may change the last four. The keys are indexes of cells, -1 if the header does not name them. `guarded` says
 * whether apostrophes before formulas are taken off. `readings` has, by the index of a column, how its cells are read.
 */
export async function detectLayout(file, encoding) {
  let best;
  for (const delimiter of DELIMITERS.keys()) {
    const records = await headOf(file, encoding, delimiter);
    const found = findHeader(records, delimiter);
    if (found && (!best || found.score > best.score)) best = { ...found, delimiter, records };
  }
  if (!best) throw new CsvError('The file has no header. Its first row must name the columns, such as PartitionKey,RowKey,Name.');
  if (best.cells.some(cell => cell.includes('\0'))) throw new CsvError('This file is no text. Choose a CSV file.');
  const padded = best.cells.length > 1 && best.cells[0][0] !== ' ' && best.cells.slice(1).every(cell => cell[0] === ' ');
  const header = best.cells.map(cell => trimmed(cell).replace(/^"(.*)"$/, '$1'));
  const exported = SYSTEM_NAMES.every((name, index) => header[index] === name)
    && header.slice(SYSTEM_NAMES.length).every((name, index) => TYPE_SUFFIX.test(name) === (index % 2 === 1))
    && header.length % 2 === 1;
  const title = best.records.find(({ line, cells }) => line < best.line && !/^sep=/i.test(cells[0]))
    ?.cells.join(' ').trim() ?? '';
  // Some programs end each row with a comma.
  const mayHaveHalves = best.delimiter === ','
    && best.records.some(({ line, cells }) => line > best.line && cells.length === header.length);
  return {
    encoding, delimiter: best.delimiter, padded, title, mayHaveHalves, headerLine: best.line, header,
    partitionKey: indexOf(header, 'PartitionKey'), rowKey: indexOf(header, 'RowKey'), guarded: exported, readings: new Map(),
  };
}

async function headOf(file, encoding, delimiter) {
  const parser = new RecordParser({ delimiter });
  const records = [];
  for await (const { text, readBytes } of readText(file, encoding)) {
    try {
      for (const record of parser.push(text)) {
        if (!isBlank(record.cells) && records.push(record) === MAX_HEAD_RECORDS) return records;
      }
      if (readBytes === file.size) records.push(...[...parser.end()].filter(record => !isBlank(record.cells)));
    } catch (error) {
      // With the wrong delimiter quotes make no sense. With the right one the error comes again when the rows are read.
      if (error instanceof CsvError) break;
      throw error;
    }
  }
  return records;
}

/** The row that names both keys. Else the first that is as wide as most rows and mostly filled. */
function findHeader(records, delimiter) {
  const named = records.find(({ cells }) => ['PartitionKey', 'RowKey'].every(key => indexOf(cells, key) >= 0));
  if (named) return { ...named, score: Infinity };
  const [first, second] = records;
  // Numbers with a comma make all rows wider than their header.
  if (delimiter === ',' && second?.line === first?.line + 1 && second.cells.length > first.cells.length && first.cells.length > 1
    && hasHalves(second.cells)) return { ...first, score: records.length };
  const alike = record => records.filter(other => other.cells.length === record.cells.length).length;
  return records
    .filter(({ cells }) => 2 * cells.filter(cell => cell.trim()).length > cells.length)
    .map(record => ({ ...record, score: record.cells.length > 1 ? alike(record) : 0 }))
    .reduce((best, record) => (!best || record.score > best.score ? record : best), undefined);
}

/** The exact spelling wins, since `rowkey` may be a property beside `RowKey`. */
function indexOf(header, name) {
  const exact = header.indexOf(name);
  return exact >= 0 ? exact : header.findIndex(cell => loose(cell).replaceAll('"', '') === loose(name));
}

/** The columns that become properties: {index, heading, name, typeIndex}. Without a column of types `typeIndex` is undefined. */
export function propertyColumns({ header, headerLine, partitionKey, rowKey }) {
  const typeIndexes = new Map();
  header.forEach((heading, index) => {
    if (!TYPE_SUFFIX.test(heading)) return;
    const owner = indexOf(header, heading.replace(TYPE_SUFFIX, ''));
    if (owner < 0) throw new CsvError(`The column ${quoted(heading)} has types for a column that is not there.`, headerLine);
    typeIndexes.set(owner, index);
  });
  const columns = new Map();
  header.forEach((heading, index) => {
    if (index === partitionKey || index === rowKey || heading === 'Timestamp' || TYPE_SUFFIX.test(heading)) return;
    const name = heading ? toName(heading) : `Column${index + 1}`;
    if (columns.has(name) || SYSTEM_NAMES.includes(name)) {
      throw new CsvError(`Column ${index + 1} would be a second ${quoted(name)}. Give it another heading.`, headerLine);
    }
    columns.set(name, { index, heading, name, typeIndex: typeIndexes.get(index) });
  });
  return [...columns.values()];
}
