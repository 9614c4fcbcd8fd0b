/** The times that an archive can restore, with the gaps between them. */
import { formatDuration, h } from '../../ui/index.js';
import { momentText, ZONES } from './moment.js';

const SECOND_MILLIS = 1000;

/** Whole seconds that lie inside the range, so that a time which is shown can be restored. */
const firstSecond = ({ fromMillis, toMillis }) => Math.min(toMillis, Math.ceil(fromMillis / SECOND_MILLIS) * SECOND_MILLIS);
export const lastSecond = ({ fromMillis, toMillis }) => Math.max(fromMillis, toMillis - toMillis % SECOND_MILLIS);

const withGaps = ranges => ranges.flatMap((range, i) =>
  i === 0 ? [range] : [{ gap: true, fromMillis: ranges[i - 1].toMillis, toMillis: range.fromMillis }, range]);

const length = ({ fromMillis, toMillis }) => toMillis - fromMillis;

const moment = (millis, zone = ZONES.local) =>
  h('time', { datetime: new Date(millis).toISOString() }, momentText(millis, zone));

export function rangeList(ranges, zone) {
  const parts = withGaps(ranges);
  return h('div', { class: 'ranges' },
    h('div', { class: 'ranges-bar', 'aria-hidden': true },
      parts.map(part => h('i', { class: part.gap && 'gap', style: { flexGrow: length(part) + 1 } }))),
    h('ul', { 'aria-label': 'Times that can be restored' }, parts.map(part => part.gap
      ? h('li', { class: 'gap' }, h('span', `A gap of ${formatDuration(length(part))} cannot be restored.`))
      : h('li', h('span', moment(firstSecond(part), zone), ' to ', moment(lastSecond(part), zone))))));
}

/** Why a time is outside of the ranges, or ''. A live database's archive catches up when it is asked. */
export function whyNotAt(millis, { ranges, deletedAtMillis }) {
  if (ranges.length === 0) return '';
  if (millis < ranges[0].fromMillis) return 'The archive begins later.';
  if (millis > ranges.at(-1).toMillis) return deletedAtMillis > 0 ? 'The archive ends earlier.' : '';
  return ranges.some(({ fromMillis, toMillis }) => fromMillis <= millis && millis <= toMillis) ? '' : 'That is in a gap.';
}
