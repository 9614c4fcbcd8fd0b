/** The start page of storage: the accounts. */
import { mayWithSome } from '../../access.js';
import { api, path } from '../../api.js';
import { href, navigate } from '../../links.js';
import { poll } from '../../live.js';
import { badge, button, card, emptyState, formatBytes, h, pageHeader, pager, patch, table, timeAgo } from '../../ui/index.js';
import { projectColumn } from '../projects/parts.js';
import { canBeDeleted, createAccount, deleteAccount } from './account-actions.js';
import { sectionsOf } from './frame.js';
import { inParallel } from './parallel.js';

const PAGE_ACCOUNTS = 25;
const PARALLEL_READS = 2;
const REFRESH_MILLIS = 5000;

export async function showAccounts(view) {
  const { signal } = view;
  const quotas = new Map();
  let accounts = [];
  const create = kind => mayWithSome('owner', 'project') && button('New account', {
    icon: 'plus', kind,
    async onclick() {
      const name = await createAccount();
      if (name && !signal.aborted) navigate(href(['storage', name]));
    },
  });
  const list = table({
    label: 'Accounts', key: account => account.name,
    columns: [
      { title: 'Name', cell: nameCell },
      ...projectColumn(({ project }) => project),
      { title: 'Stored', align: 'right', cell: account => storedCell(quotas.get(account.name)) },
      { title: 'Created', cell: account => timeAgo(account.createdAtMillis), hideOnPhone: true },
      { title: 'Open', cell: sectionLinks, hideOnPhone: true },
      {
        actions: true,
        cell: ({ name, state, project }) => canBeDeleted({ name, state, project }) && button(`Delete ${name}`, {
          icon: 'trash', iconOnly: true, kind: 'quiet', small: true,
          onclick: async () => await deleteAccount(name) && !signal.aborted && view.reload(),
        }),
      },
    ],
    empty: emptyState({
      icon: 'storage', title: view.query.marker ? 'No more accounts' : 'No accounts yet', action: create(),
      text: 'An account has its own keys, containers, tables and queues.',
    }),
  });
  const pages = h('div');
  view.root.append(pageHeader({
    title: 'Storage', subtitle: 'Accounts with their containers, tables and queues', actions: create('primary'),
  }));

  await poll(async () => {
    const page = await api.get('/accounts', { query: { marker: view.query.marker, maxResults: PAGE_ACCOUNTS }, signal });
    accounts = page.accounts;
    list.update(accounts);
    patch(pages, pager(view, { next: page.nextMarker }));
  }, { signal, everyMillis: REFRESH_MILLIS });
  view.root.append(h('div', { class: 'stack compact-rows' }, card({ flush: true }, list), pages));

  // The list does not wait for the sizes. One that cannot be read stays a dash.
  inParallel(accounts.filter(account => account.state !== 'deleting'), PARALLEL_READS, async ({ name }) => {
    quotas.set(name, await api.get(path`/accounts/${name}/quota`, { signal }).catch(() => undefined));
    list.update(accounts);
  });
}

const nameCell = ({ name, state }) => h('div', { class: 'row' },
  state === 'deleting' ? name : h('a', { href: href(['storage', name]) }, name), stateBadge(state));

export const stateBadge = state =>
  state === 'deleting' ? badge('Being deleted', 'warn') : state === 'configured' && badge('Configured');

const storedCell = quota => h('span', formatBytes(quota?.storedBytes),
  quota?.bytes > 0 && h('span', { class: 'muted' }, ` of ${formatBytes(quota.bytes)}`));

const sectionLinks = ({ name, state }) => state !== 'deleting' && h('div', { class: 'row' },
  sectionsOf(name).slice(1).map(([id, label]) =>
    button(label, { small: true, href: href(['storage', name, id]), 'aria-label': `${label} of ${name}` })));
