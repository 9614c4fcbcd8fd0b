// Entities as CSV, with a column NAME@type beside each property as Azure Storage Explorer writes it. No DOM.
import { SYSTEM_NAMES } from '../values.js';
import { formatCell, guard } from './records.js';

/** The header is known only after the last entity, so a file is held in memory. A larger table becomes several files. */
export const MAX_FILE_CHARS = 100_000_000;
const LINES_PER_BLOB = 2000;

/** A negative number is no formula, and stays a number in a spreadsheet. */
const isNumber = ({ type, text }) => type.startsWith('Int') || (type === 'Double' && text !== '-Infinity');

/** Collects entities for one file. */
export class CsvWriter {
  #columns = new Map();
  #rows = [];
  #valueChars = 0;

  add({ partitionKey, rowKey, timestamp, properties }) {
    const pairs = [];
    for (const [name, value] of properties) {
      if (!this.#columns.has(name)) this.#columns.set(name, this.#columns.size);
      pairs[this.#columns.get(name)] = `${isNumber(value) ? value.text : formatCell(guard(value.text))},${value.type}`;
    }
    const keys = [partitionKey, rowKey].map(key => formatCell(guard(key)));
    const text = [...keys, timestamp, ...Array.from(pairs, pair => pair ?? ',')].join(',');
    this.#rows.push({ text, columns: pairs.length });
    this.#valueChars += text.length - 2 * pairs.length;
  }

  get entities() {
    return this.#rows.length;
  }

  get full() {
    return this.#valueChars + 2 * this.#columns.size * this.#rows.length >= MAX_FILE_CHARS;
  }

  /** UTF-8 with a byte order mark, without which Excel guesses another encoding. */
  toBlob() {
    const header = [...SYSTEM_NAMES, ...[...this.#columns.keys()].flatMap(name => [name, `${name}@type`])];
    const parts = [`\ufeff${header.join(',')}\r\n`];
    for (let at = 0; at < this.#rows.length; at += LINES_PER_BLOB) {
      const rows = this.#rows.slice(at, at + LINES_PER_BLOB);
      parts.push(new Blob([rows.map(row => `${row.text}${',,'.repeat(this.#columns.size - row.columns)}\r\n`).join('')]));
    }
    return new Blob(parts, { type: 'text/csv;charset=utf-8' });
  }
}
