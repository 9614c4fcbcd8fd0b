/** The partitions of the cloud, and what they are measured by. */
import { api } from '../../api.js';
import { href } from '../../links.js';
import { formatBytes, formatNumber, plural } from '../../ui/index.js';

/** Tables, containers or queues that are read, of each kind. The node looks at them one by one. */
export const MAX_NAMES = 250;

export const KINDS = {
  tables: { name: 'Table', entry: ['entity', 'entities'], color: 'var(--series-1)' },
  containers: { name: 'Container', entry: ['blob'], color: 'var(--series-2)' },
  queues: { name: 'Queue', entry: ['message'], color: 'var(--series-3)' },
};

/** Of a queue only the number of messages is known, so its other values are undefined. */
export const MEASURES = {
  bytes: { label: 'Size', format: formatBytes },
  requests: { label: 'Requests', format: rate => rate === undefined ? '–' : `${formatNumber(rate, rate < 10 ? 1 : 0)}/s` },
  entries: { label: 'Entries', format: count => formatNumber(count) },
};

/** Gives the `ranges`, the kinds of which there are `more`, and the `failures` of kinds that could not be read. */
export async function readRanges(signal) {
  const kinds = Object.keys(KINDS);
  const pages = await Promise.all(kinds.map(kind => api.get('/partitions', { query: { kind, maxTables: MAX_NAMES }, signal })
    .then(page => ({ ...page, kind }), error => ({ ranges: [], kind, error }))));
  const failures = pages.filter(page => page.error);
  if (failures.length === kinds.length) throw failures[0].error;
  return {
    ranges: pages.flatMap(({ kind, ranges }) => ranges.map(range => measured(kind, range))),
    more: pages.filter(page => page.nextMarker).map(page => page.kind), failures,
  };
}

const measured = (kind, range) => ({
  ...range, kind, name: range.table, entries: range.entities, href: href(['storage', range.account, kind, range.table]),
  ...kind === 'queues' ? { bytes: undefined } : { requests: range.readsPerSecond + range.writesPerSecond },
});

export const keysOf = ({ low, high }) => low || high ? `${low || 'start'} to ${high || 'end'}` : '';

export const entriesOf = range => plural(range.entries, ...KINDS[range.kind].entry);
