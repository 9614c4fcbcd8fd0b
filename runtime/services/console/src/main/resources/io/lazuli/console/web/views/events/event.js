/** How an event looks, wherever it is shown. */
import { href } from '../../links.js';
import { h, icon, sentence, userText } from '../../ui/index.js';

const GOOD_NEWS = ['joined', 'restarted', 'returned', 'cleared', 'recovered', 'released', 'writable'];

export function eventIcon({ severity, action }) {
  const [tone, name] = severity === 'error' ? ['bad', 'Error'] : severity === 'warning' ? ['warn', 'Warning']
    : [GOOD_NEWS.includes(action) ? 'ok' : 'neutral', 'Information'];
  return h('span', { class: `tone-${tone}`, role: 'img', 'aria-label': name }, icon(tone === 'neutral' ? 'info' : tone));
}

export const eventMessage = ({ message }) => userText(sentence(message));

/** The view of what an event is about, if it has one. */
export function subjectLink({ kind, action, subject }) {
  if (action === 'removed' || action === 'deleted') return undefined;
  if (kind === 'account') return href(['storage', subject]);
  if (kind === 'database') return href(['databases', subject]);
  return ['deployment', 'instance', 'job'].includes(kind) ? href(['deployments', subject]) : undefined;
}
