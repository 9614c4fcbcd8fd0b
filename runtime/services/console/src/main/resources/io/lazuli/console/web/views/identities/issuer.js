/** The addresses of the cloud's OpenID Connect provider, and the keys that sign its tokens. */
import { knownProjects } from '../../access.js';
import { path } from '../../api.js';
import {
  badge, button, card, copyField, copyFields, emptyState, field, formDialog, h, table, timeAgo, toast,
} from '../../ui/index.js';
import { directory, heading, liveView, mayChange } from './parts.js';

const STATES = { signing: ['Signing', 'ok'], next: ['Next', 'info'], retired: ['Retired', 'neutral'] };

export async function showIssuer(view) {
  const live = liveView(view);
  const keys = table({
    label: 'Signing keys', key: ({ id }) => id,
    empty: emptyState({ icon: 'key', title: 'The first key is made when it is needed' }),
    columns: [
      { title: 'Key', class: 'mono wrap', cell: ({ id }) => id },
      { title: 'State', cell: ({ state }) => badge(...STATES[state] ?? [state]) },
      { title: 'Created', class: 'nowrap', cell: ({ createdAtMillis }) => timeAgo(createdAtMillis) },
      { title: 'Signs from', class: 'nowrap', cell: ({ signsFromMillis }) => timeAgo(signsFromMillis) },
    ],
  });
  view.root.append(...heading('issuer', 'The cloud\'s own provider of OpenID Connect.'));
  const { url, tenantId, issuer, managementScope } = await directory.get('/issuer', { signal: view.signal });
  await live.start(async () => keys.update((await directory.get('/issuer/keys', { signal: view.signal })).keys));
  const addresses = [
    ['Address', url], ['Tenant', tenantId], ['Issuer', issuer], ['Discovery', `${issuer}/.well-known/openid-configuration`],
    ['Management scope', managementScope],
  ];
  const actions = mayChange() && [
    button('Revoke delegation keys', { onclick: live.doing(revokeDelegations) }),
    button('Roll the keys', { icon: 'refresh', onclick: live.doing(rollKeys) }),
  ];
  view.root.append(live.trouble,
    card({}, copyFields(addresses.map(([name, value]) => [name, copyField(value, name.toLowerCase())]))),
    card({ title: 'Signing keys', flush: true, actions }, keys));
}

const rollKeys = () => formDialog({
  title: 'Roll the signing keys?', submit: 'Roll',
  fields: [
    h('p', 'A new key signs from now on. What earlier keys have signed stays valid.'),
    field({
      label: 'Revoke the earlier keys', name: 'revoke', type: 'checkbox',
      hint: 'After a leak. All that they have signed ends at once, and everybody signs in again. '
        + 'Then restart the deployments that have a sign-in.',
    }),
  ],
  onsubmit: ({ revoke }) => directory.post('/issuer/keys', { revoke }),
});

const revokeDelegations = () => formDialog({
  title: 'Revoke delegation keys?', submit: 'Revoke', danger: true,
  fields: [
    h('p', 'All user delegation keys of the account end, with the signatures that were made with them.'),
    field({ label: 'Account', name: 'account', required: true, options: knownProjects().flatMap(({ accounts }) => accounts) }),
  ],
  onsubmit: ({ account }) =>
    directory.delete(path`/accounts/${account}/delegation-keys`).then(() => toast(`Revoked the delegation keys of ${account}.`)),
});
