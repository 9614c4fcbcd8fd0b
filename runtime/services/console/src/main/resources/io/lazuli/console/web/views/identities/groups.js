/** The local groups, and one group with its members. */
import { path } from '../../api.js';
import { href, navigate } from '../../links.js';
import { detached } from '../../ui/detached.js';
import {
  button, card, confirmDestroy, debounce, emptyState, field, formatNumber, formDialog, h, pageHeader, patch, timeAgo, toast,
  toastError, uniqueId, userText,
} from '../../ui/index.js';
import { pagedTable } from '../../ui/paged-table.js';
import { grantsCard } from './grants.js';
import {
  below, checkedName, crumbsOf, directory, groupHref, heading, liveView, mayChange, nameField, none, stateBadge, tabHref,
  trashButton, userHref,
} from './parts.js';

const MAX_SUGGESTIONS = 20;
const MEMBER_PAGES = { user: userHref, client: () => tabHref('clients'), deployment: name => href(['deployments', name]) };

export async function showGroups(view) {
  const live = liveView(view);
  const create = kind => mayChange() && button('New group', { icon: 'plus', kind, onclick: live.doing(createGroup) });
  const list = pagedTable(view, {
    label: 'Groups', key: ({ id }) => id,
    empty: emptyState({
      icon: 'user', title: 'No groups yet', action: create(), text: 'Grant a role to a group, and all its members have it.',
    }),
    columns: [
      { title: 'Name', cell: ({ name }) => h('a', { href: groupHref(name) }, userText(name)) },
      { title: 'Description', class: 'wide', cell: ({ description }) => description ? userText(description) : none() },
      { title: 'Members', align: 'right', cell: ({ memberCount }) => formatNumber(memberCount) },
      { title: 'Created', class: 'nowrap', cell: ({ createdAtMillis }) => timeAgo(createdAtMillis) },
    ],
  });
  view.root.append(...heading('groups', 'Users, clients and deployments that have the same rights.', create('primary')));
  await live.start(async () => list.update((await directory.get('/groups', { signal: view.signal })).groups));
  view.root.append(live.trouble, card({ flush: true }, list));
}

export async function showGroup(view) {
  const live = liveView(view);
  const grants = grantsCard(view, live);
  let group;
  const list = pagedTable(view, {
    label: 'Members', key: ({ id }) => id, empty: emptyState({ icon: 'user', title: 'No members yet' }),
    columns: [
      { title: 'Member', cell: ({ principal, displayName }) => h('div', memberLink(principal), below(displayName)) },
      { title: 'Mail', class: 'wide', cell: ({ mail }) => mail ? userText(mail) : none() },
      { title: 'State', cell: ({ disabled }) => stateBadge(disabled ? 'disabled' : 'active') },
      {
        actions: true,
        cell: ({ principal }) => mayChange()
          && trashButton(`Take ${principal} out`, live.doing(() => leaveGroup(group.name, principal))),
      },
    ],
  });
  await live.start(async () => {
    const found = await directory.get(path`/groups/${view.params.name}`, { signal: view.signal });
    ({ group } = found);
    list.update(found.members);
    await grants.read(`group/${group.name}`);
  });
  const actions = mayChange() && [
    button('Delete', { icon: 'trash', onclick: detached(async () => await removeGroup(group) && navigate(tabHref('groups'))) }),
    button('Add a member', { icon: 'plus', kind: 'primary', onclick: live.doing(() => addMember(group)) }),
  ];
  view.root.append(pageHeader({ title: group.name, subtitle: userText(group.description), crumbs: crumbsOf('groups'), actions }),
    live.trouble, card({ title: 'Members', flush: true }, list), ...grants.cards);
}

function memberLink(principal) {
  const [, kind, name] = /^([^/]*)\/?(.*)$/s.exec(principal);
  return h('a', { href: MEMBER_PAGES[kind]?.(name) }, userText(principal));
}

const createGroup = () => formDialog({
  title: 'New group', submit: 'Create', fields: [nameField(), field({ label: 'Description', name: 'description' })],
  onsubmit: ({ name, description }) => directory.put(path`/groups/${checkedName(name)}`, { description: description.trim() }),
});

function addMember(group) {
  const suggestions = h('datalist', { id: uniqueId() });
  const suggest = async () => {
    const search = member.control.value.trim().replace(/^[a-z]+\//, '');
    const { principals } = await directory.get('/principals', { query: { search, limit: MAX_SUGGESTIONS } });
    patch(suggestions, principals.filter(one => !one.principal.startsWith('group/') && !one.groups.includes(group.name))
      .map(one => h('option', { value: one.principal }, one.displayName)));
  };
  const member = field({
    label: 'Member', name: 'member', required: true, autofocus: true, list: suggestions.id,
    hint: 'The name of a user, or client/NAME, or deployment/NAME.',
    oninput: debounce(() => member.isConnected && suggest().catch(toastError)),
  });
  return formDialog({
    title: `Add a member to ${group.name}`, submit: 'Add', fields: [member, suggestions],
    onsubmit(values) {
      const text = values.member.trim();
      const principal = /^[^:/]+\//.test(text) ? text : `user/${text}`;
      return directory.post(path`/groups/${group.name}/members`, {}, { query: { principal } });
    },
  });
}

export const leaveGroup = (name, principal) => confirmDestroy({
  title: `Take out of ${name}?`, names: [principal], submit: 'Take out', recovery: 'An owner can add the member again.',
  text: 'The rights that come from this group end within a minute.',
  action: () => directory.delete(path`/groups/${name}/members`, { query: { principal } }),
});

const removeGroup = ({ name }) => confirmDestroy({
  title: 'Delete group?', names: [name], typeName: name, text: 'Its grants go too. Its members stay.',
  action: () => directory.delete(path`/groups/${name}`).then(() => toast(`Deleted the group ${name}.`)),
});
