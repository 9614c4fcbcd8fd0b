// What the views of workflows have in common.
import { href } from '../../links.js';
import { badge, formatNumber, h, timeAgo, userText } from '../../ui/index.js';

const TONES = {
  Pending: 'neutral', Running: 'info', Suspended: 'warn', Held: 'bad', Completed: 'ok', Failed: 'bad', Canceled: 'neutral',
  Terminated: 'neutral',
};
const CAUSES = {
  held: 'No worker has code that matches the histories of', large: 'No worker can take the large histories of',
};

export const STATUSES = Object.keys(TONES);
export const FINISHED = STATUSES.slice(STATUSES.indexOf('Completed'));

export const statusBadge = status => badge(status, TONES[status]);

export const hubsCrumb = account => ({ label: 'Workflows', href: href(['workflows'], { account }) });

export const named = ({ name, version }) =>
  [userText(name), version && h('span', { class: 'muted' }, ' (', userText(version), ')')];

/** A name whose work waits for a worker, as a sentence. */
export const unservedText = unserved => [
  `${CAUSES[unserved.cause] ?? 'No worker serves'} the ${unserved.kind} `, h('strong', named(unserved)),
  `. Waiting: ${formatNumber(unserved.waiting)}`,
  unserved.sinceMillis > 0 && [', of which the oldest came ', timeAgo(unserved.sinceMillis)], '.',
];
