/** One configured destination: its schedule, what runs there, and its last verification. */
import { api, path } from '../../api.js';
import {
  badge, button, card, facts, formatBytes, h, notice, patch, plural, sentence, timeAgo, userText,
} from '../../ui/index.js';
import { OF_CLOUD, scopeOf } from './parts.js';

const DAYS = ['Sunday', 'Monday', 'Tuesday', 'Wednesday', 'Thursday', 'Friday', 'Saturday', 'Sunday'];

/** `element.update(status)` takes an entry of `plans`. The buttons stay enabled, since the node says why it refuses. */
export function planCard(id, refresh) {
  const ask = action => () => api.post(path`/backups/plans/${id}/${action}`, undefined, OF_CLOUD).then(refresh);
  const place = h('span', { class: 'wrap' });
  const notices = h('div', { class: 'stack', role: 'status' });
  const details = h('div');
  const element = card({
    title: 'Destination', subtitle: place,
    actions: [
      button('Verify', { icon: 'check', onclick: ask('verify'), title: 'Reads all backups here and looks for damage' }),
      button('Back up now', { icon: 'play', kind: 'primary', onclick: ask('run') }),
    ],
  }, h('div', { class: 'stack' }, notices, details));
  element.update = status => {
    patch(place, userText(status.plan.destination));
    patch(notices, !status.available && awayNotice(status.nodes), status.run && runNotice(status.run),
      status.verification?.damagedFiles > 0 && damageNotice(status.verification));
    notices.hidden = !notices.hasChildNodes();
    patch(details, planFacts(status));
  };
  return element;
}

const awayNotice = nodes => notice({ tone: 'warn', title: `${nodes.join(', ')} ${nodes.length > 1 ? 'are' : 'is'} away.` },
  'No other node has this destination, so no backup is made here meanwhile.');

function runNotice({ kind, scheduled, state, node, createdAtMillis, doneBytes, totalBytes, error }) {
  const name = kind === 'verify' ? 'The verification' : scheduled ? 'The scheduled backup' : 'The backup';
  const done = `${formatBytes(doneBytes)}${totalBytes > 0 ? ` of ${formatBytes(totalBytes)}` : ''} read. `;
  const began = ['It began ', timeAgo(createdAtMillis), '.'];
  switch (state) {
    case 'waiting': return notice({ title: `${name} waits for ${node}.` }, 'You can leave this page.');
    case 'running': return notice({ title: `${name} is running on ${node}.` }, doneBytes > 0 && done, 'You can leave this page.');
    case 'failed': return notice({ tone: 'bad', title: `${name} has failed.` }, began, h('div', userText(sentence(error))));
    default: return kind === 'backup' && !scheduled && notice({ title: 'The backup is finished.' }, began);
  }
}

const isHarmful = ({ damages }) => damages.some(({ generations }) => generations > 0);

const damageNotice = verification => notice(
  {
    tone: isHarmful(verification) ? 'bad' : 'info',
    title: isHarmful(verification) ? 'Some backups are damaged.' : 'All backups can be restored.',
  },
  verification.advice.split('\n').map(line => h('p', { class: 'wrap' }, userText(line))),
  h('p', { class: 'small' }, `${plural(verification.damagedFiles, 'file was', 'files were')} damaged.`),
  h('ul', { class: 'small wrap' }, verification.damages.map(({ file, problem }) => h('li', userText(`${file} ${problem}.`)))));

const planFacts = ({ plan, nodes, nextAtMillis, verification }) => facts([
  ['Schedule', plan.schedule ? [scheduleText(plan.schedule), ` (${plan.timeZone})`] : 'None; only when you ask for a backup'],
  nextAtMillis && ['Next backup', timeAgo(nextAtMillis)],
  ['Holds', `${scopeOf(plan)}, ${plan.secrets ? 'with' : 'without'} passwords and keys`],
  ['Keeps', plan.schedule ? `${plural(plan.keep, 'scheduled backup')}, and those that you start in between` : 'All backups'],
  ['Runs on', nodes.join(', ')],
  ['Verified', !verification ? 'Never' : [
    isHarmful(verification) ? badge('Damaged', 'bad') : badge('Intact', 'ok'), ' ', timeAgo(verification.endedAtMillis),
    `: ${plural(verification.generations, 'backup')}, ${formatBytes(verification.readBytes)} read`,
  ]],
]);

/** Daily and weekly schedules in words, others as they are written. */
function scheduleText(expression) {
  const [, minute, hour, day] = /^(\d+) +(\d+) +\* +\* +([*0-7])$/.exec(expression.trim()) ?? [];
  return day ? `Every ${DAYS[day] ?? 'day'} at ${hour.padStart(2, '0')}:${minute.padStart(2, '0')}` : h('code', expression);
}
