// What an import would do, and the choices that the file leaves open.
import { field, formatNumber, h, notice, plural, setChildren, table as grid, userText } from '../../ui/index.js';
import { columnTitle, countText, keyCell, keysText, propertyColumnsOf } from './controls.js';
import { propertyColumns } from './csv/layout.js';
import { answered, isOpen } from './csv/read.js';
import { LEGACY_ENCODINGS } from './csv/records.js';
import { TYPES, quoted } from './values.js';

const MAX_RENAMINGS_SHOWN = 5;

/** For a file that is no Unicode. `lines` are bytes of it. `element.read()` gives the encoding. */
export function encodingChoice(name, lines, chosen = 'Windows-1252') {
  const text = h('pre', { class: 'import-lines', tabindex: 0, role: 'group', 'aria-label': 'Lines of the file' });
  const show = encoding =>
    setChildren(text, lines.map(line => new TextDecoder(encoding).decode(line, { stream: true })).join('\n'));
  const choice = field({
    label: 'Encoding', value: chosen, onchange: event => show(event.target.value),
    options: [...LEGACY_ENCODINGS].map(([value, languages]) => ({ value, label: `${languages} (${value})` })),
  });
  show(chosen);
  const element = h('div', { class: 'stack' },
    h('p', { class: 'wrap' }, h('strong', h('bdi', name)), ' is not in UTF-8. Choose the encoding in which these lines are right.'),
    choice, text);
  element.read = () => choice.control.value;
  return element;
}

/** For a file whose header does not name both keys. `element.read()` gives their indexes. */
export function keyChoice({ header, partitionKey, rowKey }) {
  const options = header.map((heading, index) => ({ value: String(index), label: heading || `Column ${index + 1}` }));
  const partition = field({
    label: 'PartitionKey', options: [{ value: '-1', label: 'None: leave it empty' }, ...options], value: String(partitionKey),
    hint: 'Groups the entities that are read together.',
  });
  const row = field({
    label: 'RowKey', options, value: String(rowKey >= 0 ? rowKey : Number(partitionKey === 0 && header.length > 1)),
    hint: 'Differs for each entity of a group.',
  });
  const element = h('div', { class: 'stack' }, h('p', 'The header does not name both keys. Which columns hold them?'),
    h('div', { class: 'field-pair' }, partition, row));
  element.read = () => ({ partitionKey: Number(partition.control.value), rowKey: Number(row.control.value) });
  return element;
}

/**
 * `found` is the survey of the file, `existing` what the table has of it. `onlayout(changes)` asks for another survey,
 * `onready(boolean)` says whether the import may begin. `element.method()` is how entities are to be written.
 */
export function preview(layout, found, existing, { onlayout, onready }) {
  const columns = propertyColumns(layout);
  const method = field({
    label: 'An entity that exists',
    options: [{ value: 'PUT', label: 'Replace it: it loses properties that its row lacks' },
      { value: 'MERGE', label: 'Merge into it: it keeps properties that its row lacks' }],
  });
  const decided = ![...layout.readings.values()].some(isOpen);
  const skip = field({
    label: 'Import without these rows', type: 'checkbox', onchange: () => onready(decided && skip.control.checked),
  });
  onready(decided && found.entities > 0 && found.problemCount === 0);
  const onreading = (index, reading) => onlayout({ readings: new Map(layout.readings).set(index, reading) });
  const read = columns.map(column => ({ ...column, reading: layout.readings.get(column.index) }));
  const unchecked = found.entities - found.keys.size;
  const element = h('div', { class: 'stack' },
    questions(read.filter(({ reading }) => reading.question), decided, onreading),
    found.problemCount > 0 && notice({ tone: 'bad', title: `${plural(found.problemCount, 'row')} cannot be imported` },
      h('ul', { class: 'import-problems', tabindex: 0, 'aria-label': 'Problems' },
        found.problems.map(({ line, message }) => h('li', `Line ${line}: `, userText(message))),
        found.problemCount > found.problems.length
          && h('li', `And ${formatNumber(found.problemCount - found.problems.length)} more.`)),
      found.entities > 0 && skip),
    found.entities === 0 && found.problemCount === 0 && notice({ tone: 'warn' }, 'The file has no rows below its header.'),
    found.entities > 0 && [
      overwriting(found.keys.size, existing),
      found.losses.size > 0 && notice({ tone: 'warn', title: 'Some values lose digits. The type String keeps them' },
        [...found.losses].map(([name, example]) => h('p', userText(name), ': ', userText(example), '.'))),
      unchecked > 0 && notice({ tone: 'warn' }, `That is true of the first ${countText(found.keys.size)}. The other `
        + `${formatNumber(unchecked)} were not compared with the table or each other, and overwrite what has their keys.`),
      found.emptyKeyLine > 0 && notice({},
        `Line ${found.emptyKeyLine} has an empty RowKey. That is allowed, but take the row out if it holds totals or units.`),
      (existing.count > 0 || unchecked > 0) && method,
      sample(found),
    ],
    typeChoice(read.filter(({ reading }) => reading.type && !isOpen(reading)), onreading),
    found.guardedRows > 0 && field({
      label: `Take off the apostrophe before =, +, - and @ (${plural(found.guardedRows, 'row')})`,
      type: 'checkbox', name: 'guarded',
      hint: 'An export puts it there, so that spreadsheets do not run the cell as a formula.', checked: layout.guarded,
      onchange: event => onlayout({ guarded: event.target.checked }),
    }),
    remarks(layout, read));
  element.method = () => method.control.value;
  return element;
}

function overwriting(compared, { count, examples }) {
  if (count === 0) return notice({ tone: 'ok', title: `${countText(compared)} to add` }, 'The table has none of these keys.');
  return notice({ tone: 'warn', title: `${countText(count)} to overwrite, ${formatNumber(compared - count)} to add` },
    h('p', examples.map((entity, index) => [index > 0 && ', ', userText(keysText(entity))]),
      count > examples.length && ` and ${formatNumber(count - examples.length)} more`, '.'),
    h('p', 'Their old values cannot be brought back. Export the table first to keep them.'));
}

const sample = found => h('div', { class: 'entities import-sample' }, grid({
  label: 'First entities of the file', scroll: true, rows: found.sample,
  columns: [
    { title: columnTitle('PartitionKey', 'Key'), cell: entity => keyCell(entity.partitionKey) },
    { title: columnTitle('RowKey', 'Key'), cell: entity => keyCell(entity.rowKey) },
    ...propertyColumnsOf(found.sample).columns,
  ],
}));

function questions(columns, decided, onreading) {
  const title = decided ? 'Your choices' : 'Choose what these values mean';
  return columns.length > 0 && notice({ tone: decided ? undefined : 'warn', title },
    h('div', { class: 'field-pair import-questions' }, columns.map(({ index, name, reading }) => field({
      label: [userText(name), ': ', userText(quoted(reading.question.text)), ' is'], name: `answer-${index}`,
      value: String(reading.answer ?? ''),
      options: [...isOpen(reading) ? [{ value: '', label: 'Choose…' }] : [],
        ...reading.question.answers.map(({ label }, answer) => ({ value: String(answer), label }))],
      onchange: event => onreading(index, answered(reading, Number(event.target.value))),
    }))));
}

function typeChoice(columns, onreading) {
  return columns.length > 0 && h('fieldset', { class: 'import-types' }, h('legend', 'Types for values that name none'),
    columns.map(({ index, name, reading }) => field({
      label: name, name: `type-${index}`, options: TYPES, value: reading.type,
      onchange: event => onreading(index, { ...reading, type: event.target.value, remark: undefined }),
    })));
}

function remarks({ title, headerLine, header, partitionKey, rowKey }, columns) {
  const renamed = columns.filter(({ heading, name }) => heading && heading !== name);
  const texts = [
    title && `What stands above line ${headerLine} is left out: ${quoted(title)}.`,
    ...columns.map(({ name, reading }) => reading.remark && `${name} ${reading.remark}`),
    ...renamed.slice(0, MAX_RENAMINGS_SHOWN).map(({ heading, name }) => `“${heading}” becomes ${name}.`),
    renamed.length > MAX_RENAMINGS_SHOWN && `${formatNumber(renamed.length - MAX_RENAMINGS_SHOWN)} more are renamed likewise.`,
    columns.some(({ reading }) => reading.type) && 'An empty cell without a type gives no property.',
    header.some((heading, index) => heading === 'Timestamp' && index !== partitionKey && index !== rowKey)
      && 'The column Timestamp is left out: the service sets it.',
  ].filter(Boolean);
  return texts.length > 0 && h('p', { class: 'muted small wrap' }, texts.join(' '));
}
