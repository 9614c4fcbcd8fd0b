/** The scale rules of a deployment's roles: what they say, what they have decided, and the form that sets one. */
import { api, path } from '../../api.js';
import { href } from '../../links.js';
import {
  badge, button, card, field, formatDuration, formatNumber, formatTime, formDialog, h, notice, plural, sentence, table, userText,
} from '../../ui/index.js';
import { begun } from './actions.js';
import { moreOptions, newRequestId } from './changes.js';

const MODES = {
  following: { label: 'Following', tone: 'ok' },
  paused: { label: 'Paused', tone: 'warn', why: 'A count was set by hand.' },
  held: { label: 'Held', tone: 'warn', why: 'A budget keeps it at zero.' },
  stopped: { label: 'Stopped', why: 'The deployment is stopped.' },
};
/** A rule that names none of these follows the usual metric of its kind. */
const METRICS = ['messages-per-instance', 'requests-per-instance', 'work-per-instance', 'cpu-percent', 'timetable'];
const FIRST_RULE = { min: 1, max: 10 };

/** Whether its rule has taken the role to zero, which is no fault. */
export const isAsleep = ({ scaling, instances }) => scaling?.mode === 'following' && instances === 0;

/** The cards of rules and decisions. They are hidden while no role has a rule. */
export function scalingCards(live) {
  const rules = table({
    label: 'Scale rules', key: ({ name }) => name,
    columns: [
      { title: 'Role', class: 'nowrap', cell: ({ name }) => name },
      { title: 'Mode', cell: ({ scaling }) => modeOf(scaling) },
      { title: 'Instances', class: 'nowrap', cell: ({ scaling: { rule } }) => `${rule.min} to ${rule.max}` },
      { title: 'Follows', class: 'wrap', cell: ({ scaling }) => targetsOf(scaling.rule) },
      {
        actions: true,
        cell: ({ name, scaling }) => live.may('operator') && [
          scaling.mode === 'paused' && button('Resume', {
            small: true, 'aria-label': `Resume the rule of ${name}`, onclick: () => follow(live, name, {}, newRequestId()),
          }),
          button('Change', { small: true, 'aria-label': `Change the rule of ${name}`, onclick: () => void setRule(live, name) }),
        ],
      },
    ],
  });
  const decisions = table({
    label: 'Decisions', key: ({ role, atMillis, to }) => `${role} ${atMillis} ${to}`, empty: 'No decision yet',
    columns: [
      { title: 'When', class: 'nowrap', cell: ({ atMillis }) => formatTime(atMillis) },
      { title: 'Role', class: 'nowrap', cell: ({ role }) => role },
      { title: 'Instances', class: 'nowrap', cell: ({ from, to }) => `${from} → ${to}` },
      { title: 'Why', class: 'wrap', cell: ({ reason }) => h('div', { class: 'scale-text' }, userText(sentence(reason))) },
    ],
  });
  const cards = [
    card({ title: 'Scale rules', flush: true }, rules),
    card({
      title: 'Last decisions', flush: true,
      actions: button('All events', { small: true, kind: 'quiet', href: href(['events'], { subject: live.name }) }),
    }, decisions),
  ];
  live.watch(() => {
    const ruled = live.deployment.roles.filter(role => role.scaling);
    cards.forEach(element => { element.hidden = ruled.length === 0; });
    rules.update(ruled);
    decisions.update(ruled.flatMap(({ name, scaling }) => scaling.decisions.map(decision => ({ ...decision, role: name })))
      .sort((a, b) => b.atMillis - a.atMillis));
  });
  return cards;
}

function modeOf({ mode }) {
  const { label = mode, tone, why } = MODES[mode] ?? {};
  return h('div', badge(label, tone), why && h('div', { class: 'muted small' }, why));
}

const targetsOf = rule => h('div', { class: 'scale-text' },
  [
    rule.messagesPerInstance
      && `${plural(rule.messagesPerInstance, 'message')}${rule.queue ? ` of ${rule.queue}` : ''} for each instance`,
    rule.requestsPerInstance && `${plural(rule.requestsPerInstance, 'request')} under way for each instance`,
    rule.workPerInstance && `${plural(rule.workPerInstance, 'open task')} for each instance`,
    rule.cpuPercent && `${formatNumber(rule.cpuPercent)}% CPU`,
    rule.timetable && `${rule.timetable} (${rule.timeZone ?? 'UTC'})`,
  ].filter(Boolean).map(text => h('div', text)),
  h('div', { class: 'muted small' }, `Shrinks after ${formatDuration(rule.shrinkAfterMillis)}`));

/** A rule as its keys in service.conf. */
const keysOf = rule => Object.fromEntries(Object.entries({
  min: rule.min, max: rule.max, 'messages-per-instance': rule.messagesPerInstance, queue: rule.queue,
  'requests-per-instance': rule.requestsPerInstance, 'work-per-instance': rule.workPerInstance, 'cpu-percent': rule.cpuPercent,
  timetable: rule.timetable, 'time-zone': rule.timetable && rule.timeZone,
  'shrink-after': rule.shrinkAfterMillis && durationText(rule.shrinkAfterMillis),
}).map(([key, value]) => [key, String(value ?? '')]));

const durationText = millis => millis % 60_000 === 0 ? `${millis / 60_000}m` : millis % 1000 === 0 ? `${millis / 1000}s`
  : `${millis}ms`;

/** Asks for the rule of a role, and lets the role follow it. */
export function setRule(live, roleName) {
  const { kind, urls, scaling } = live.deployment.roles.find(({ name }) => name === roleName);
  const shown = keysOf(scaling?.rule ?? FIRST_RULE);
  const text = (name, label, more) => field({ name, label, value: shown[name], ...more });
  const number = (name, label, more) => text(name, label, { type: 'number', min: 1, step: 1, ...more });
  const messages = number('messages-per-instance', 'Messages for each instance');
  const requestId = newRequestId();
  return formDialog({
    title: `Scale ${roleName} by a rule`, submit: 'Apply',
    fields: [
      scaling?.mode === 'paused' && notice({}, 'This also ends the pause: the rule decides the count again.'),
      number('min', 'Fewest instances', { min: 0, required: true, autofocus: true, hint: 'With 0, the role sleeps while idle.' }),
      number('max', 'Most instances', { required: true }),
      kind === 'queue' && messages,
      urls && number('requests-per-instance', 'Requests under way for each instance'),
      kind === 'workflow' && number('work-per-instance', 'Open tasks for each instance'),
      number('cpu-percent', 'CPU of each instance, in percent'),
      moreOptions('Queue, timetable and shrinking',
        text('queue', 'Queue', { hint: 'Whose messages count, if not those of the role\'s own.' }),
        kind !== 'queue' && messages,
        text('timetable', 'Timetable', { mono: true, hint: 'Such as Mon-Fri 08:00-18:00 = 5; Sat 10:00-14:00 = 2' }),
        text('time-zone', 'Time zone', { placeholder: 'UTC' }),
        text('shrink-after', 'Shrink after', { placeholder: '5m', hint: 'How long fewer instances must have been enough.' })),
      h('p', { class: 'muted small' }, 'Of several targets, the one that asks for the most instances wins. An empty field takes ',
        'the value of the package, or else the default. No instance restarts.'),
    ],
    onsubmit: values => follow(live, roleName, changedKeys(scaling ? shown : {}, values), requestId),
  });
}

/** What is not sent keeps following the package. A target that is only implied would go with the first one that is named. */
function changedKeys(before, values) {
  const typed = Object.entries(values).map(([key, value]) => [key, value.trim()]);
  const changed = typed.filter(([key, value]) => value !== (before[key] ?? ''));
  const targets = changed.some(([key]) => METRICS.includes(key))
    ? typed.filter(([key, value]) => METRICS.includes(key) && value) : [];
  return Object.fromEntries([...changed, ...targets]);
}

async function follow(live, roleName, keys, requestId) {
  await api.post(live.base + path`/roles/${roleName}/auto-scale`, keys, { query: { requestId } });
  begun(live, Object.keys(keys).length > 0 ? `Setting the rule of ${roleName}.` : `${roleName} follows its rule.`);
}
