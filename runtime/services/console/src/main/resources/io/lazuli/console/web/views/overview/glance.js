/** Deployments and events at a glance, and the first steps in a cloud without deployments. */
import { href } from '../../links.js';
import { badge, button, emptyState, h, icon, plural, timeAgo } from '../../ui/index.js';
import { eventIcon, eventMessage } from '../events/event.js';
import { isFailing } from './issues.js';

const DEPLOYMENTS_SHOWN = 6;
const ORDER = ['bad', 'warn', 'info', 'ok', 'neutral'];

export function deploymentList(deployments, instances, troubles) {
  if (deployments.length === 0) return emptyState({ icon: 'deployment', title: 'Nothing is deployed yet' });
  const failing = new Set(instances.filter(isFailing).map(instance => instance.deployment));
  const troubled = new Set(troubles.map(trouble => trouble.deployment));
  const rows = deployments.map(one => ({ ...one, ...stateOf(one, failing.has(one.name), troubled.has(one.name)) }))
    .sort((a, b) => ORDER.indexOf(a.tone) - ORDER.indexOf(b.tone));
  return h('ul', { class: 'glance' }, rows.slice(0, DEPLOYMENTS_SHOWN).map(({ name, roles, text, tone }) => h('li',
    h('div', h('a', { class: 'truncate', href: href(['deployments', name]) }, name),
      h('span', { class: 'muted small truncate' }, roles.map(role => role.name).join(' · '))), badge(text, tone))),
  rows.length > DEPLOYMENTS_SHOWN && h('li', { class: 'muted' }, `and ${plural(rows.length - DEPLOYMENTS_SHOWN, 'other')}`));
}

function stateOf({ removing, stopped, roles }, failing, troubled) {
  const total = count => roles.reduce((sum, role) => sum + role[count], 0);
  const text = `${total('ready')} of ${total('instances')} ready`;
  if (removing) return { text: 'Removing', tone: 'neutral' };
  if (stopped) return { text: 'Stopped', tone: 'neutral' };
  if (failing) return { text, tone: 'bad' };
  if (troubled) return { text: 'Needs attention', tone: 'warn' };
  if (total('instances') === 0) return { text: 'No instances', tone: 'neutral' };
  return { text, tone: total('ready') < total('instances') ? 'warn' : 'ok' };
}

export const eventList = events => events.length === 0 ? emptyState({ icon: 'events', title: 'Nothing has happened yet' })
  : h('ul', { class: 'glance' },
    events.map(event => h('li', eventIcon(event), h('div', { class: 'glance-message' }, eventMessage(event)),
    h('span', { class: 'muted small' }, timeAgo(event.atMillis)))));

const STEPS = [
  ['deployment', 'Run your code', 'Drop a role package, and the cloud keeps it running.', 'Deploy', ['deployments']],
  ['storage', 'Store data', 'Blobs, tables and queues, for any Azure Storage SDK.', 'Open storage', ['storage']],
  ['book', 'Write a role', 'From an empty folder to a running service.', 'Read how', ['manual', 'write-a-role']],
];

export const firstSteps = () => h('section', { class: 'card first-steps', 'aria-label': 'First steps' },
  STEPS.map(([picture, title, text, action, path], i) => h('div', h('span', { class: 'state-icon' }, icon(picture)),
    h('div', h('h2', title), h('p', { class: 'muted' }, text),
      button(action, { href: href(path), small: true, kind: i === 0 && 'primary' })))));
