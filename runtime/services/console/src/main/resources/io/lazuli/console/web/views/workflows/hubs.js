// The hubs of one account.
import { may } from '../../access.js';
import { poll } from '../../live.js';
import { detached } from '../../ui/detached.js';
import {
  badge, button, card, emptyState, formatBytes, formatNumber, h, pageHeader, pager, patch, table, troubleBox, userText,
} from '../../ui/index.js';
import { accountNames } from '../storage/frame.js';
import { createHub } from './dialogs.js';
import { entityWorkText, settingsText, statusBadge, unservedText } from './parts.js';
import { Hub, listHubs, ownAccount } from './service.js';

const POLL_MILLIS = 5000;
const MAX_UNSERVED = 3;

export async function showHubs(view) {
  const [account, accounts] = await Promise.all([view.query.account ?? ownAccount(), accountNames()]);
  if (!account) {
    view.root.append(pageHeader({ title: 'Workflows' }), emptyState({ icon: 'workflow', title: 'You see no account with hubs' }));
    return;
  }
  // The workflows themselves are data, which a reader does not see.
  const operator = may('operator', `account/${account}`);
  const link = (hub, status) => operator ? new Hub(account, hub.name).href(undefined, { status }) : null;
  const create = kind => operator && button('Create hub', { icon: 'plus', kind, onclick: detached(() => createHub(account)) });
  const pages = h('div');
  const trouble = troubleBox();
  const list = table({
    label: 'Hubs', key: hub => hub.name,
    empty: emptyState({
      icon: 'workflow', title: 'No hubs yet', action: create(),
      text: 'A hub keeps workflows. A deployment with a workflow role has one of its own, and Durable Task SDKs use any other.',
    }),
    columns: [
      {
        title: 'Hub',
        cell: hub => [
          h('span', { class: 'row' }, h(operator ? 'a' : 'span', { href: link(hub) }, userText(hub.name)),
            hub.paused && badge('Paused', 'warn')),
          settingsText(hub) && h('div', { class: 'small muted' }, settingsText(hub)),
          hub.unserved.slice(0, MAX_UNSERVED).map(name => h('div', { class: 'small tone-warn' }, unservedText(name)))],
      },
      {
        title: 'Workflows', class: 'wide',
        cell: hub => Object.keys(hub.counts).length === 0 ? 'None' : h('span', { class: 'row' }, Object.entries(hub.counts)
          .map(([status, count]) => h(operator ? 'a' : 'span', { href: link(hub, status), class: 'workflow-count' },
            statusBadge(status), ` ${formatNumber(count)}`))),
      },
      {
        title: 'Durable entities', align: 'right',
        cell: ({ name, entities }) => !entities ? 'None' : [
          h(operator ? 'a' : 'span', { href: operator && new Hub(account, name).entitiesHref() }, formatNumber(entities.count)),
          h('div', { class: 'small muted workflow-entity-work' }, entityWorkText(entities))],
      },
      { title: 'Workers', align: 'right', cell: hub => formatNumber(hub.workers) },
      { title: 'Size', align: 'right', cell: hub => formatBytes(hub.bytes) },
    ],
  });

  await poll(async () => {
    const { hubs, nextMarker } = await listHubs(account, { marker: view.query.marker, signal: view.signal });
    list.update(hubs);
    patch(trouble);
    patch(pages, pager(view, { next: nextMarker }));
  }, { signal: view.signal, everyMillis: POLL_MILLIS, onError: trouble.show });
  const choice = accounts.length > 1 && h('select', {
    'aria-label': 'Account', value: account, onchange: event => view.setQuery({ account: event.target.value, marker: null }),
  }, accounts.map(name => h('option', { value: name }, name)));
  view.root.append(
    pageHeader({ title: 'Workflows', subtitle: `The hubs of the account ${account}.`, actions: [choice, create('primary')] }),
    trouble, card({}, list), pages);
}
