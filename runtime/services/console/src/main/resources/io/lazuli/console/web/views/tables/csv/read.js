// The entities of a CSV file, given its layout. No DOM. Each function reads the file once, in bounded memory.
import { plainNumber } from '../../../ui/numbers.js';
import { TYPES, ValueError, keyOf, keyProblem, parseValue, quoted, sizeProblem, typeNamed } from '../values.js';
import { ColumnGuess, isExact } from './column.js';
import { hasHalves, isBlank, propertyColumns } from './layout.js';
import { isGuarded, readRecords, unguard } from './records.js';

const MAX_SAMPLE_ENTITIES = 5;
const MAX_LISTED_PROBLEMS = 20;
/** Keys are remembered to find those that come twice and those that the table has: about 500,000 short ones. */
const MAX_KEYS_BYTES = 64 << 20;
const KEY_OVERHEAD_BYTES = 80;

async function* readRows(file, layout, { signal, onProgress } = {}) {
  for await (const { records, readBytes } of readRecords(file, layout)) {
    signal?.throwIfAborted();
    yield records.filter(({ line, cells }) => line > layout.headerLine && !isBlank(cells));
    onProgress?.(readBytes);
  }
}

/** How each column is read, by its index: the result of its ColumnGuess. */
export async function guessReadings(file, layout, options) {
  const columns = propertyColumns(layout)
    .map(column => ({ ...column, guess: new ColumnGuess(column.heading, layout.delimiter) }));
  for await (const rows of readRows(file, layout, options)) {
    for (const { cells } of rows) {
      if (shapeProblem(cells, layout)) continue;
      for (const { index, typeIndex, guess } of columns) {
        if (cells[typeIndex]?.trim()) guess.addTyped(cells[index], typeNamed(cells[typeIndex]));
        else if (cells[index] !== '') guess.add(cells[index]);
      }
    }
  }
  return new Map(columns.map(({ index, guess }) => [index, guess.result()]));
}

/** Whether a column has a question that the user has not answered. Such a file is not imported. */
export const isOpen = reading => Boolean(reading.question) && reading.answer === undefined;

/** The reading of a column after its question was answered. */
export const answered = (reading, answer) => ({ ...reading, ...reading.question.answers[answer], answer });

/** Yields lists of rows: {line, entity, guarded, losses} or {line, problem}. */
export async function* readEntities(file, layout, options) {
  const columns = propertyColumns(layout);
  for await (const rows of readRows(file, layout, options)) {
    yield rows.map(({ line, cells }) => {
      try {
        const texts = layout.guarded ? cells.map(unguard) : cells;
        const entity = toEntity(texts, layout, columns);
        const losses = columns
          .filter(({ index, name }) => losesDigits(texts[index], entity.properties.get(name), layout.readings.get(index)))
          .map(({ index, name }) => [name, `${quoted(texts[index])} becomes ${entity.properties.get(name).text}`]);
        return { line, entity, guarded: cells.some(isGuarded), losses };
      } catch (error) {
        if (error instanceof ValueError) return { line, problem: error.message };
        throw error;
      }
    });
  }
}

/** Why these cells are no row of data, or ''. */
function shapeProblem(cells, { header, mayHaveHalves }) {
  const moved = mayHaveHalves && cells.length > header.length && hasHalves(cells);
  if (moved || cells.length < header.length || !isBlank(cells.slice(header.length))) {
    const hint = cells.length > header.length ? ' Put quotes around a cell that holds the delimiter.' : '';
    return `The header has ${header.length} cells, this row has ${cells.length}.${hint}`;
  }
  return header.every((heading, index) => heading === cells[index]) ? 'This row repeats the header.' : '';
}

function toEntity(cells, layout, columns) {
  const { partitionKey, rowKey, readings } = layout;
  if (shapeProblem(cells, layout)) throw new ValueError(shapeProblem(cells, layout));
  const entity = { partitionKey: cells[partitionKey] ?? '', rowKey: cells[rowKey], properties: new Map() };
  for (const [name, key] of [['PartitionKey', entity.partitionKey], ['RowKey', entity.rowKey]]) {
    if (keyProblem(key)) throw new ValueError(`${name} ${quoted(key)}: ${keyProblem(key)}`);
  }
  for (const { index, name, typeIndex } of columns) {
    try {
      const value = toValue(cells[index], cells[typeIndex]?.trim(), readings.get(index));
      if (value) entity.properties.set(name, value);
    } catch (error) {
      throw error instanceof ValueError ? new ValueError(`${name}: ${error.message}`) : error;
    }
  }
  const problem = sizeProblem(entity);
  if (problem) throw new ValueError(problem);
  return entity;
}

/** A type that the user or the file names can drop the zeros of 007, or the last digits of a long number. */
function losesDigits(cell, value, { marks }) {
  if (!['Int32', 'Int64', 'Double'].includes(value?.type)) return false;
  const text = cell.trim();
  return /^0\d/.test(text) || (value.type === 'Double' && text !== value.text
    && marks.map(mark => plainNumber(text, mark)).some(plain => plain && !isExact(plain)));
}

/** Undefined if the property is absent. An empty cell is a value only where its own type says String or Binary. */
function toValue(text, label, reading) {
  const type = label ? typeNamed(label) : reading.type ?? 'String';
  if (!type) throw new ValueError(`${quoted(label)} is no type. There are ${TYPES.join(', ')}.`);
  const canBeEmpty = type === 'String' || type === 'Binary';
  const absent = canBeEmpty ? text === '' && !label : /^\s*(null\s*)?$/i.test(text);
  return absent ? undefined : parseValue(type, text, reading);
}

/**
 * What an import would do: {entities, sample, problems, problemCount, guardedRows, emptyKeyLine, keys, losses}. `keys` has
 * the line of each key, for as many of the first entities as MAX_KEYS_BYTES allows. `losses` has an example for each property
 * whose type drops digits.
 * A row with the key of an earlier one among those is a problem.
 */
export async function survey(file, layout, options) {
  const found = {
    entities: 0, sample: [], problems: [], problemCount: 0, guardedRows: 0, emptyKeyLine: 0, keys: new Map(), losses: new Map(),
  };
  let keysBytes = 0;
  for await (const rows of readEntities(file, layout, options)) {
    for (const { line, entity, problem, guarded, losses } of rows) {
      const key = entity && keyOf(entity);
      if (problem || found.keys.has(key)) {
        const message = problem ?? `Line ${found.keys.get(key)} has the same PartitionKey and RowKey.`;
        if (found.problemCount++ < MAX_LISTED_PROBLEMS) found.problems.push({ line, message });
        continue;
      }
      if (found.entities++ < MAX_SAMPLE_ENTITIES) found.sample.push(entity);
      for (const [name, example] of losses) if (!found.losses.has(name)) found.losses.set(name, `in line ${line}, ${example}`);
      if (guarded) found.guardedRows++;
      if (entity.rowKey === '') found.emptyKeyLine ||= line;
      keysBytes += KEY_OVERHEAD_BYTES + 2 * key.length;
      // A copy, because a part of a string keeps its whole slice of the file in memory.
      if (keysBytes <= MAX_KEYS_BYTES) found.keys.set(structuredClone(key), line);
    }
  }
  return found;
}
