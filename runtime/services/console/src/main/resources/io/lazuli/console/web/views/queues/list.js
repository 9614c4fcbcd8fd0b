// The list of an account's queues, with their lengths.
import { may } from '../../access.js';
import { href, navigate } from '../../links.js';
import { poll } from '../../live.js';
import { detached } from '../../ui/detached.js';
import {
  badge, button, card, confirmDestroy, emptyState, field, filterField, formDialog, formatNumber, h, pager, patch, table, toast,
  troubleBox, userText,
} from '../../ui/index.js';
import { accountFrame } from '../storage/frame.js';
import { POISON_SUFFIX, Queue, isQueueName, listQueues } from './service.js';

/** The node asks each queue of a page for its length. */
const PAGE_QUEUES = 50;
const POLL_MILLIS = 5000;
const NAME_RULE = '3 to 63 characters: a-z, 0-9 and single hyphens, none at the start or end.';

export async function showQueues(view) {
  const { account } = view.params;
  const operator = may('operator', `account/${account}`);
  const link = (content, name, query) =>
    operator ? h('a', { href: href(['storage', account, 'queues', name], query) }, content) : content;
  const create = kind => operator
    && button('Create queue', { icon: 'plus', kind, onclick: detached(() => createQueue(account)) });
  const empty = h('div');
  const pages = h('div');
  const trouble = troubleBox();
  const list = table({
    label: 'Queues', scroll: true, key: queue => queue.name, empty,
    columns: [
      {
        title: 'Name',
        cell: ({ name, poisoned }) => h('span', { class: 'row' }, link(userText(name), name),
          poisoned > 0 && link(badge(`${formatNumber(poisoned)} poison`, 'warn'), name, { tab: 'poison' })),
      },
      { title: 'Messages', align: 'right', cell: queue => formatNumber(queue.approximateMessageCount) },
      {
        actions: true,
        cell: ({ name }) => operator && button(`Delete ${name}`, {
          icon: 'trash', iconOnly: true, kind: 'quiet', small: true,
          onclick: detached(() => deleteQueue(new Queue(account, name)).then(done => done && view.reload())),
        }),
      },
    ],
  });

  async function load() {
    const { marker } = view.query;
    const prefix = view.query.prefix?.trim().toLowerCase();
    const { queues, next } = await listQueues(account, { prefix, marker, maxResults: PAGE_QUEUES, signal: view.signal });
    const lengths = new Map(queues.map(queue => [queue.name, queue.approximateMessageCount]));
    list.update(queues.map(queue => ({ ...queue, poisoned: lengths.get(queue.name + POISON_SUFFIX) })));
    patch(empty, prefix ? emptyState({ icon: 'search', title: 'No queue begins with that' })
      : marker || next ? emptyState({ icon: 'queue', title: 'No queues on this page' })
        : emptyState({
          icon: 'queue', title: 'No queues yet', text: 'A queue holds messages until a program takes them.', action: create(),
        }));
    patch(trouble);
    patch(pages, pager(view, { next }));
  }

  const refresh = await poll(load, { signal: view.signal, everyMillis: POLL_MILLIS, onError: trouble.show });
  const filter = filterField({
    label: 'Name begins with', value: view.query.prefix,
    onchange(prefix) {
      view.replaceQuery({ prefix, marker: null });
      refresh();
    },
  });
  view.root.append(...accountFrame(account, 'queues'),
    h('div', { class: 'toolbar' }, filter, h('span', { class: 'spacer' }), create('primary')), trouble, card({}, list), pages);
}

async function createQueue(account) {
  const created = await formDialog({
    title: 'Create queue', submit: 'Create', fields: field({ label: 'Name', name: 'name', required: true, hint: NAME_RULE }),
    async onsubmit(values) {
      const name = values.name.trim();
      if (!isQueueName(name)) throw new Error(`A name has ${NAME_RULE}`);
      if (!await new Queue(account, name).create()) throw new Error('A queue has this name already.');
      return name;
    },
  });
  if (created) navigate(href(['storage', account, 'queues', created]));
}

/** Asks first. Gives whether the queue is deleted. */
export const deleteQueue = queue => confirmDestroy({
  title: 'Delete queue?', names: [queue.name], typeName: queue.name,
  text: 'The queue goes, with all its messages. A queue role that reads it creates it again, empty.',
  async action() {
    await queue.delete();
    toast(`Deleted the queue ${queue.name}.`);
  },
});
