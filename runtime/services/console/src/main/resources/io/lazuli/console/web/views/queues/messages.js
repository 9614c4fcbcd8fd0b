// The view of one queue: its first messages, and those that a queue role has given up. Looking changes nothing.
import { href, hrefWith, navigate } from '../../links.js';
import { poll } from '../../live.js';
import { detached } from '../../ui/detached.js';
import {
  badge, button, card, confirmDestroy, emptyState, formatNumber, h, pageHeader, patch, plural, segmented, table, tabs,
  timeAgo, toast, troubleBox,
} from '../../ui/index.js';
import { accountCrumbs } from '../storage/frame.js';
import { decodeBase64, expires, putMessage, requeueMessages, showMessage } from './dialogs.js';
import { deleteQueue } from './list.js';
import { MAX_MESSAGES, Queue } from './service.js';

const POLL_MILLIS = 3000;
const MAX_SHOWN_CHARS = 200;

export async function showMessages(view) {
  const { account, name } = view.params;
  const { signal } = view;
  const queue = new Queue(account, name);
  const queues = href(['storage', account, 'queues']);
  const crumbs = accountCrumbs(account, 'queues');
  if (await queue.length(signal) === undefined) {
    view.root.append(pageHeader({ title: name, crumbs }), card({}, emptyState({
      icon: 'queue', title: 'There is no such queue', action: button('Show the queues', { href: queues }),
    })));
    return;
  }
  const onPoisonTab = view.query.tab === 'poison';
  const shown = onPoisonTab ? queue.poison : queue;
  const isPoison = onPoisonTab || await queue.origin?.length(signal) !== undefined;
  const title = isPoison ? 'Poison messages' : 'Messages';
  const decode = () => view.query.encoding === 'base64';
  let messages = [];
  let length = 0;

  const sections = h('div');
  const trouble = troubleBox();
  const summary = h('span');
  const empty = h('div');
  const list = table({ label: title, key: message => message.id, empty, columns: columns(isPoison, decode) });
  const then = work => detached(() => work().then(() => refresh()));
  const clear = button(onPoisonTab ? 'Clear poison' : 'Clear', { icon: 'trash', onclick: then(() => clearQueue(shown, length)) });
  const requeue = isPoison && button('Put back', { icon: 'undo', onclick: then(() => requeueMessages(shown.origin, length)) });

  async function load() {
    const [own, poisoned] = await Promise.all([queue.length(signal), queue.poison.length(signal)]);
    if (own === undefined) return view.reload();
    length = (onPoisonTab ? poisoned : own) ?? 0;
    messages = length > 0 ? await shown.peek(signal) : [];
    const tab = (id, label, count) => ({ id, label, count: formatNumber(count ?? 0), href: hrefWith({ tab: id }) });
    sections.hidden = poisoned === undefined && !onPoisonTab;
    patch(sections, tabs([tab(null, 'Messages', own), tab('poison', 'Poison', poisoned)], onPoisonTab ? 'poison' : null, 'Queue'));
    patch(summary, extent(messages.length, length));
    patch(empty, nothing(length, isPoison));
    patch(trouble);
    list.update(messages);
    for (const action of [clear, requeue].filter(Boolean)) action.disabled = length === 0;
    return undefined;
  }

  const refresh = await poll(load, { signal, everyMillis: POLL_MILLIS, onError: trouble.show });
  const encodings = segmented('Show messages as', [{ value: 'text', label: 'Text' }, { value: 'base64', label: 'Decode Base64' }],
    decode() ? 'base64' : 'text', encoding => {
      view.replaceQuery({ encoding: encoding === 'text' ? null : encoding });
      list.update(messages);
    });
  view.root.append(
    pageHeader({
      title: name, crumbs,
      actions: [
        button('Put message', { icon: 'plus', kind: 'primary', onclick: then(() => putMessage(queue, decode())) }),
        button('Delete queue', {
          icon: 'trash', iconOnly: true,
          onclick: detached(() => deleteQueue(queue).then(done => done && navigate(queues, { replace: true }))),
        }),
      ],
    }),
    sections, trouble,
    card({ title, subtitle: summary, actions: [encodings, requeue, clear] }, list));
}

function extent(visible, length) {
  if (visible === 0) return '';
  if (visible >= length) return `${plural(visible, 'message')}, the next one first.`;
  if (visible === MAX_MESSAGES) {
    return `The first ${visible} of about ${formatNumber(length)}. The protocol lets nobody look further without taking messages.`;
  }
  return `${visible} of about ${formatNumber(length)}. The others are delayed, being worked on, or expired.`;
}

function nothing(length, isPoison) {
  if (length > 0) {
    return emptyState({
      icon: 'clock', title: `About ${plural(length, 'message')}, none visible`,
      text: 'A message cannot be seen while it is delayed or being worked on, or after it has expired.',
    });
  }
  return isPoison
    ? emptyState({ icon: 'ok', title: 'No poison messages', text: 'Messages come here when their last attempt fails.' })
    : emptyState({ icon: 'queue', title: 'This queue is empty', text: 'Messages appear here as they come.' });
}

function columns(isPoison, decode) {
  const shortened = text => (text.length > MAX_SHOWN_CHARS ? `${text.slice(0, MAX_SHOWN_CHARS)}…` : text);
  const text = {
    title: 'Text', class: 'message-cell',
    cell(message) {
      const decoded = decode() ? decodeBase64(message.text) : undefined;
      const shown = shortened((decoded ?? message).text);
      return [
        h('button', { type: 'button', class: 'message-link', onclick: () => showMessage(message, decode()) },
          shown.trim() ? h('bdi', { class: 'mono' }, shown) : h('em', shown ? 'blank' : 'empty')),
        decode() && !decoded && badge('not Base64'), decoded?.binary && badge('bytes'),
      ];
    },
  };
  const put = { title: isPoison ? 'Given up' : 'Put', class: 'nowrap', cell: message => timeAgo(message.insertedAtMillis) };
  const error = { title: 'Last error', class: 'message-error wide', cell: message => h('bdi', shortened(message.error ?? '–')) };
  return isPoison ? [text, error, put]
    : [text, put,
      { title: 'Expires', class: 'nowrap', cell: message => (expires(message) ? timeAgo(message.expiresAtMillis) : 'never') },
      { title: 'Times received', align: 'right', cell: message => message.dequeueCount }];
}

const clearQueue = (queue, length) => confirmDestroy({
  title: 'Clear queue?', submit: 'Clear', names: [queue.name],
  text: `All its messages go, now about ${formatNumber(length)}, also those that are delayed or being worked on.`,
  async action() {
    await queue.clear();
    toast(`Cleared ${queue.name}.`);
  },
});
