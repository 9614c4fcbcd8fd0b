/** One account: its size, how programs reach it, its keys, and what it keeps of deleted data. */
import { DEFAULT_PROJECT, may, projectNames } from '../../access.js';
import { api, ApiError, path } from '../../api.js';
import { href, navigate } from '../../links.js';
import { poll } from '../../live.js';
import { hiddenValue } from '../../ui/hidden-value.js';
import {
  badge, button, card, copyField, copyFields, facts, formatBytes, formatNumber, formatPercent, h, loaded, notice, plural,
  stat, stats,
} from '../../ui/index.js';
import { projectLink } from '../projects/parts.js';
import { canBeDeleted, deleteAccount, rollKey, switchKeys } from './account-actions.js';
import { stateBadge } from './accounts.js';
import { accountFrame } from './frame.js';
import { protectionOf } from './protection.js';

const REFRESH_MILLIS = 10_000;
const NEARLY_FULL = 0.9;
const ENDPOINTS = { blob: 'Blob endpoint', table: 'Table endpoint', queue: 'Queue endpoint' };

export async function showAccount(view) {
  const { signal, params: { account } } = view;
  const [info] = (await api.get('/accounts', { query: { marker: account, maxResults: 1, project: null }, signal })).accounts;
  if (info?.name !== account) throw new ApiError(404, 'AccountNotFound', `There is no account '${account}'.`);
  view.root.append(...accountFrame(account, 'overview', {
    badge: stateBadge(info.state),
    subtitle: projectNames().some(name => name !== DEFAULT_PROJECT) && ['Of the project ', projectLink(info.project)],
    actions: canBeDeleted(info) && button('Delete account', {
      icon: 'trash', onclick: async () => await deleteAccount(account) && !signal.aborted && navigate(href(['storage'])),
    }),
  }));
  if (info.state === 'deleting') {
    view.root.append(notice({ tone: 'warn' },
      'This account is being deleted. Its name is free again when all its data are gone.'));
    return;
  }
  view.root.append(
    ...info.keysOff ? [notice({}, 'The keys of this account are off. Programs reach it with an ',
      h('a', { href: href(['manual', 'storage-identity']) }, 'identity'), ', and not with its connection string.')] : [],
    loaded(() => figures(account, signal)),
    ...may('owner', `account/${account}`, info.project) ? [
      card({ title: 'Connect', subtitle: 'For any Azure Storage SDK or tool' }, loaded(() => connection(account, signal))),
      keysCard(view, info),
    ] : [notice({}, 'Only an owner sees the keys and the connection string.')],
    card({ title: 'Protection of blobs', subtitle: 'What can be brought back after it was deleted or replaced' },
      loaded(() => protection(account, signal))));
}

async function figures(account, signal) {
  const [stored, quota, rate] = ['Stored', 'Quota', 'Request rate'].map(label => stat({ label }));
  await poll(async () => {
    const { storedBytes, bytes, transactionsPerSecond } = await api.get(path`/accounts/${account}/quota`, { signal });
    const share = bytes > 0 ? storedBytes / bytes : 0;
    stored.update({ value: formatBytes(storedBytes), hint: 'as last measured' });
    quota.update(bytes > 0 ? {
      value: formatBytes(bytes), hint: share >= 1 ? 'full: new data are refused' : `${formatPercent(share)} used`,
      tone: share >= 1 ? 'bad' : share >= NEARLY_FULL ? 'warn' : undefined,
    } : { value: 'No limit' });
    rate.update(transactionsPerSecond > 0
      ? { value: formatNumber(transactionsPerSecond), hint: 'a second at most' } : { value: 'No limit' });
  }, { signal, everyMillis: REFRESH_MILLIS });
  return stats(stored, quota, rate);
}

async function connection(account, signal) {
  const read = async () => {
    const told = await api.get(path`/accounts/${account}/connection-string`, { signal });
    return told.publicConnectionString ?? told.connectionString;
  };
  const endpoints = await api.get(path`/accounts/${account}/endpoints`, { signal });
  const urls = endpoints.publicUrls ?? endpoints;
  return copyFields([
    ['Connection string', hiddenValue('connection string', read)],
    ...Object.entries(ENDPOINTS).map(([service, label]) => [label, copyField(urls[service], label.toLowerCase())]),
  ]);
}

function keysCard(view, { name, state, keysOff }) {
  const { signal } = view;
  const read = async number => {
    const key = (await api.get(path`/accounts/${name}/keys`, { signal }))[`key${number}`];
    if (!key) throw new Error(`This account has no key ${number}.`);
    return key;
  };
  const roll = number => button('Roll', {
    icon: 'refresh', 'aria-label': `Roll key ${number}`,
    onclick: async () => await rollKey(name, number) && !signal.aborted && view.reload(),
  });
  return card({
    title: 'Keys',
    actions: state === 'active' && button(keysOff ? 'Switch on' : 'Switch off', {
      onclick: async () => await switchKeys(name, !keysOff) && !signal.aborted && view.reload(),
    }),
    subtitle: state === 'configured' ? 'This account and its keys are set in the configuration of the nodes.'
      : 'To change a key without an interruption, let programs use the other one first.',
  }, copyFields([1, 2].map(number =>
    [`Key ${number}`, [hiddenValue(`key ${number}`, () => read(number)), state === 'active' && roll(number)]])));
}

async function protection(account, signal) {
  const { versioning, softDeleteDays, containerRetentionDays } = await protectionOf(account, signal);
  const days = count => count > 0 ? badge(plural(count, 'day'), 'ok') : badge('Off');
  return [
    facts([
      ['Versioning', versioning ? badge('On', 'ok') : badge('Off')],
      softDeleteDays !== undefined && ['Soft delete of blobs', days(softDeleteDays)],
      ['Soft delete of containers', days(containerRetentionDays)],
    ]),
    h('p', { class: 'muted small' }, h('a', { href: href(['manual', 'storage-accounts']) }, 'How to change these settings')),
  ];
}
