/** Reads the logs of instances as they grow, and cuts their text into records. */
import { api } from '../../api.js';
import { instanceName } from './parts.js';

const PAGE_BYTES = 64 << 10;
/** A page ends with a whole line, so one of this size may have been cut short. */
const FULL_PAGE_BYTES = PAGE_BYTES / 2;
const MAX_PARALLEL_READS = 3;
const RECORD_START = /^(\d{4}-\d\d-\d\dT[\d:.]{12}Z) ([A-Z]+)(?: |$)/;
export const COLOR_CODES = /\u001b\[[\d;]*m/g;

/** Gives `[{ stamp, level, text, source }]`. Lines without a time stamp, as in a stack trace, belong to the record before. */
export function parseRecords(text, source) {
  const records = [];
  for (const line of text ? text.replace(COLOR_CODES, '').replace(/\n$/, '').split('\n') : []) {
    const [head, stamp, level] = RECORD_START.exec(line) ?? [];
    if (head) records.push({ stamp, level, text: line.slice(head.length), source });
    else if (records.at(-1)?.stamp) records.at(-1).text += `\n${line}`;
    else records.push({ stamp: '', level: '', text: line, source });
  }
  return records;
}

export const gapRecord = (text, source, stamp = '') => ({ stamp, level: 'GAP', text, source });

export class LogFeed {
  #base;
  #signal;
  /** Where to go on, by instance. An offset holds only on its node. */
  #positions = new Map();

  constructor(base, signal) {
    this.#base = base;
    this.#signal = signal;
  }

  /** Gives the `records` that are new, in the order of time, and the `failures` of instances whose logs could not be read. */
  async read(instances) {
    const waiting = [...instances];
    const pages = [];
    const failures = [];
    await Promise.all(Array.from({ length: MAX_PARALLEL_READS }, async () => {
      for (let instance = waiting.shift(); instance; instance = waiting.shift()) {
        const name = instanceName(instance);
        pages.push(await this.#readNew(name, instance.node).catch(error => {
          failures.push({ name, error });
          return [];
        }));
      }
    }));
    this.#signal.throwIfAborted();
    return { records: pages.flat().sort((a, b) => (a.stamp > b.stamp) - (a.stamp < b.stamp)), failures };
  }

  /** Begins near the end, and jumps there again if the log has grown by more than can be shown. */
  async #readNew(name, node) {
    const position = this.#positions.get(name);
    const offset = position?.node === node ? position.offset : -PAGE_BYTES;
    const page = await this.#page(name, offset);
    const records = parseRecords(page.text, name);
    if (offset >= 0 && page.nextOffset - offset >= FULL_PAGE_BYTES) {
      const end = await this.#page(name, -PAGE_BYTES);
      if (end.nextOffset - PAGE_BYTES > page.nextOffset) {
        const gap = gapRecord('Lines are left out here. "lazuli logs" prints all.', name, records.at(-1)?.stamp);
        this.#positions.set(name, { node, offset: end.nextOffset });
        return [...records, gap, ...parseRecords(end.text, name).filter(record => record.stamp)];
      }
    }
    this.#positions.set(name, { node, offset: page.nextOffset });
    return records;
  }

  #page(instance, offset) {
    return api.get(`${this.#base}/logs`, { query: { instance, offset, maxBytes: PAGE_BYTES }, signal: this.#signal });
  }
}
