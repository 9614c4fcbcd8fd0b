/** The programs that sign in, by themselves or for a user. */
import { path } from '../../api.js';
import { button, card, copyField, copyFields, emptyState, field, formDialog, h, toast, userText } from '../../ui/index.js';
import { pagedTable } from '../../ui/paged-table.js';
import {
  below, checkedName, confirmShutOut, directory, groupLinks, heading, liveView, mayChange, nameField, rowButton, showResult,
  stateBadge, trashButton, wordsOf,
} from './parts.js';

/** With this tenant Azure's SDKs ask no other host about the authority. */
const TENANT_FOR_SDKS = 'adfs';
const DAY_SECONDS = 86_400;
const MAX_DAYS_KEPT = 30;
const TYPES = [
  { value: 'confidential', label: 'Confidential: a server that keeps a secret' },
  { value: 'public', label: 'Public: a program on a user\'s machine' },
];

export async function showClients(view) {
  const live = liveView(view);
  const create = kind => mayChange() && button('New client', { icon: 'plus', kind, onclick: live.doing(createClient) });
  let clients = [];
  const doing = (action, id) => live.doing(() => action(clients.find(client => client.id === id)));
  const list = pagedTable(view, {
    label: 'Clients', key: ({ id }) => id,
    empty: emptyState({
      icon: 'key', title: 'No clients yet', action: create(),
      text: 'A program outside the cloud signs in as a client. A deployment has an identity of its own.',
    }),
    columns: [
      { title: 'Name', cell: ({ name, id }) => h('div', h('strong', userText(name)), below(id)) },
      { title: 'Type', cell: ({ type }) => type },
      { title: 'State', cell: ({ state }) => stateBadge(state) },
      { title: 'Groups', cell: ({ groups }) => groupLinks(groups) },
      {
        actions: true,
        cell: ({ name, id, type }) => mayChange() && [
          type !== 'public' && button('New secret', {
            small: true, kind: 'quiet', 'aria-label': `New secret for ${name}`, onclick: doing(rollSecret, id),
          }),
          rowButton('Edit', name, doing(changeClient, id)), trashButton(`Delete ${name}`, doing(removeClient, id)),
        ],
      },
    ],
  });
  view.root.append(...heading('clients', 'The programs that sign in, by themselves or for a user.', create('primary')));
  await live.start(async () => {
    ({ clients } = await directory.get('/clients', { signal: view.signal }));
    list.update(clients);
  });
  view.root.append(live.trouble, card({ flush: true }, list));
}

const listFields = ({ redirectUris = [], resources = [], allowedGroups = [] } = {}) => [
  field({
    label: 'Redirect URIs', name: 'redirectUris', type: 'textarea', rows: 2, mono: true, value: redirectUris.join('\n'),
    hint: 'Where a browser may return after a sign-in. One in each line.',
  }),
  field({
    label: 'Resources', name: 'resources', type: 'textarea', rows: 2, mono: true, value: resources.join('\n'),
    hint: 'For which it gets tokens in a user\'s name, such as https://storage.azure.com. One in each line.',
  }),
  field({
    label: 'Only for these groups', name: 'allowedGroups', type: 'textarea', rows: 2, mono: true, value: allowedGroups.join('\n'),
    hint: 'Local groups or PROVIDER:VALUE, one in each line. Without any, everybody may sign in to it.',
  }),
];

const lists = ({ redirectUris, resources, allowedGroups }) => ({
  redirectUris: wordsOf(redirectUris), resources: wordsOf(resources),
  allowedGroups: allowedGroups.split('\n').map(line => line.trim()).filter(Boolean),
});

const showSecret = ({ client, secret, issuer }) => showResult(`The client ${client.name}`, [
  secret && h('p', 'Copy the secret now. The cloud keeps only its hash, so it is not shown again.'),
  copyFields([
    ['Client id', client.id], ['Secret', secret], ['Authority host', issuer.url.replace(/^http:/, 'https:')],
    ['Tenant', TENANT_FOR_SDKS], ['Issuer', issuer.issuer],
  ].filter(([, value]) => value).map(([name, value]) => [name, copyField(value, name.toLowerCase())])),
  h('p', { class: 'muted small' }, 'Azure\'s SDKs take the authority host and the tenant. Other libraries take the issuer.',
    issuer.url.startsWith('http:') && ' The SDKs need HTTPS, so lazuli.tls.identity must not be off.'),
]);

async function createClient() {
  const made = await formDialog({
    title: 'New client', submit: 'Create',
    fields: [nameField('Such as ci.'), field({ label: 'Type', name: 'type', options: TYPES }), listFields()],
    onsubmit: values => directory.put(path`/clients/${checkedName(values.name)}`, { type: values.type, ...lists(values) }),
  });
  if (made) await showSecret(made);
}

const changeClient = client => formDialog({
  title: `Edit ${client.name}`,
  fields: [
    listFields(client),
    field({
      label: 'Disabled', name: 'disabled', type: 'checkbox', checked: client.state === 'disabled',
      hint: 'Its tokens end within a minute. Its secret and grants stay.',
    }),
  ],
  onsubmit: values => directory.post(path`/clients/${client.name}`, { disabled: values.disabled, ...lists(values) }),
});

async function rollSecret({ name }) {
  const made = await formDialog({
    title: `New secret for ${name}`, submit: 'Make a new secret',
    fields: field({
      label: 'Keep the old secret for (days)', name: 'days', type: 'number', min: 0, max: MAX_DAYS_KEPT, step: 'any', value: '1',
      required: true, hint: 'With 0 it ends now, with its tokens.',
    }),
    onsubmit: ({ days }) => directory.post(path`/clients/${name}/secret`, { keepSeconds: Math.round(days * DAY_SECONDS) }),
  });
  if (made) await showSecret(made);
}

const removeClient = ({ name }) => confirmShutOut(`client/${name}`, {
  title: 'Delete client?', names: [name], typeName: name, text: 'Its grants go too, and it is out within a minute.',
  action: () => directory.delete(path`/clients/${name}`).then(() => toast(`Deleted the client ${name}.`)),
});
