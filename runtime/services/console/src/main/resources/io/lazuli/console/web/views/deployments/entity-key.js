/** One key of an entity role. What is read again and again does not reach the entity, so an open page lets it fall asleep. */
import { api } from '../../api.js';
import { poll } from '../../live.js';
import {
  badge, button, card, emptyState, facts, formatBytes, formatDuration, formatNumber, formatTime, h, loaded, notice, pager, patch,
  table, timeAgo, userText,
} from '../../ui/index.js';
import { staleNotice } from './parts.js';

export const keyBadge = ({ live }) => live ? badge('Live', 'ok') : badge('Asleep');

export const idleTime = ({ live, idleMillis }) => live ? formatDuration(idleMillis) : '–';

export const unservedNotice = title =>
  notice({ tone: 'warn', title }, 'Commands need an instance that is ready. What is stored can still be read.');

export async function keyDetail(view, { role, base, href }) {
  const { key, before } = view.query;
  const { signal } = view;
  const stale = staleNotice();
  const [unserved, place, remindersNote, pages] = [h('div', { class: 'live-slot' }), h('div'), h('span'), h('div')];
  const [reminders, events] = [reminderTable(), eventTable()];
  let live;

  async function read() {
    const [listing, stored] = await Promise.all([
      api.get(base, { query: { key, state: false }, signal }), api.get(`${base}/stored`, { query: { key, before }, signal }),
    ]);
    live = listing.keys[0]?.live;
    stale.show();
    patch(unserved, listing.unservedShards > 0 && unservedNotice('No instance serves this key'));
    patch(place, keyFacts(role, listing.keys[0] ?? {}));
    reminders.update(stored.reminders);
    patch(remindersNote, stored.moreReminders && `There are more. These are the first ${stored.reminders.length} by name.`);
    events.update(stored.events);
    patch(pages, pager(view, { param: 'before', next: stored.moreEvents && String(stored.events.at(-1).sequenceNr) }));
  }

  await poll(read, { signal, onError: stale.show });
  return [
    stale, unserved,
    h('div', { class: 'grid' },
      card({ title: [`${role}/`, userText(key)], actions: button('All keys', { small: true, href: href() }) }, place),
      stateCard(() => api.get(base, { query: { key }, signal }), live)),
    card({ title: 'Reminders', subtitle: remindersNote, flush: true }, reminders),
    card({ title: 'Events', subtitle: 'The newest first', flush: true }, events, pages),
  ];
}

const keyFacts = (role, one) => facts([
  ['Status', keyBadge(one)], one.live && ['Node', one.node], one.live && ['Instance', `${role}/${one.instance}`],
  one.live && ['Mailbox', formatNumber(one.mailbox)], one.live && ['Idle', idleTime(one)],
  one.lastError && ['Last error', userText(one.lastError)],
]);

/** Asking is a command to the key. So a live key is asked once, and otherwise only the button asks. */
function stateCard(ask, live) {
  const body = h('div', { class: 'entity-state' });
  const show = () => body.replaceChildren(loaded(async () => stateOf(await ask())));
  if (live) show();
  else body.append(h('p', { class: 'muted' }, 'The key was not live, so it was not asked.'));
  return card({
    title: 'State', subtitle: 'Asking wakes the key, so this is not refreshed.',
    actions: button('Ask for the state', { small: true, icon: 'refresh', onclick: show }),
  }, body);
}

function stateOf({ state, stateError }) {
  if (stateError !== undefined) {
    return notice({ tone: 'bad', title: 'The state cannot be shown' }, userText(stateError));
  }
  if (state === undefined) {
    return h('p', { class: 'muted' }, 'The role has no ', h('code', 'state'), ' command in its service.conf.');
  }
  return [h('div', { class: 'code' }, userText(state)), h('p', { class: 'muted small' }, `As of ${formatTime(Date.now())}`)];
}

const reminderTable = () => table({
  label: 'Reminders', key: ({ name }) => name, empty: h('p', { class: 'muted entity-none' }, 'No reminder is pending.'),
  columns: [
    { title: 'Name', cell: ({ name }) => userText(name) },
    { title: 'Due', class: 'nowrap', cell: ({ dueMillis }) => time(dueMillis) },
    { title: 'Attempts', cell: ({ attempts }) => attempts },
    { title: 'Command', class: 'wide entity-data', cell: ({ command }) => content(command) },
  ],
});

const eventTable = () => table({
  label: 'Events', key: ({ sequenceNr }) => sequenceNr,
  empty: emptyState({ icon: 'events', title: 'No events', text: 'The key has stored none, or has deleted them.' }),
  columns: [
    { title: 'Number', class: 'nowrap', cell: ({ sequenceNr }) => sequenceNr },
    { title: 'Time', class: 'nowrap', cell: ({ atMillis }) => time(atMillis) },
    { title: 'Type', cell: ({ type, durableState }) => [userText(type), durableState && [' ', badge('Durable state')]] },
    { title: 'Data', class: 'wide entity-data', cell: ({ data }) => content(data) },
  ],
});

const time = millis => millis ? [formatTime(millis), h('div', { class: 'muted small' }, timeAgo(millis))] : '–';

/** JSON stays as it is stored, since parsing it would round large numbers. */
const content = ({ format, text, sizeBytes, cut }) => [
  h('div', { class: 'mono small entity-content' }, format === 'hex' && '0x', userText(text)),
  cut && badge(`Cut: ${formatBytes(sizeBytes)} in all`, 'warn'),
];
