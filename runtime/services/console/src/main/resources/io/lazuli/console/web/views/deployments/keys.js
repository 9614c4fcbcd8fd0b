/** The keys of service.conf that are set by hand, such as the health check of a folder that has no such file. */
import { api } from '../../api.js';
import { href } from '../../links.js';
import { detached } from '../../ui/detached.js';
import { button, card, confirmDestroy, emptyState, field, formDialog, h, patch, table } from '../../ui/index.js';
import { applyChange } from './actions.js';
import { newRequestId, policy, policyFields, shownValue } from './changes.js';

const HINTS = {
  health: 'The path that an instance is asked for, such as /up.',
  'health-timeout': 'How long one check may take, such as 5s.',
  'health-interval': 'The wait between two checks, such as 10s.',
  'health-statuses': 'The statuses that pass, such as 200-399,401.',
  affinity: 'cookie keeps a browser with its instance; none does not.',
  sessions: 'For a WAR: stored lets sessions outlive their instance; memory does not.',
  fallback: 'For a static site: the file that answers for unknown pages, such as index.html.',
  identity: 'on gives the role the identity of its deployment in place of a key; off does not.',
  'sign-in': 'For a web role: required lets only users in who have signed in; optional lets everybody in; off knows no users.',
  'sign-in-groups': 'The groups that may sign in, such as staff,corp:Sales.',
  'sign-in-exempt': 'The paths that need no sign-in, such as /health,/public.',
  'sign-in-origins': 'The origins whose pages may call it with a token, such as https://app.example.org.',
  protocol: 'What a program or image speaks: http1, http2 or grpc.',
  compression: 'on has the gateway compress text; off does not.',
  'canonical-host': 'The host to which its other hosts redirect, such as www.example.org.',
  'response-headers.NAME': 'The value of that header in every answer. An empty one removes it.',
  'rate-limit': 'The requests of one client address, such as 100/s or 30/m.',
  'max-body-size': 'The largest body of a request, such as 10M.',
  'error-page': 'The file of the package that the gateway shows for its errors, such as error.html.',
  'maintenance-page': 'The file of the package that the gateway shows during maintenance.',
  'start-timeout': 'How long an instance may take to become Ready, such as 10m.',
  entrypoint: 'For an image: a list of words, such as ["/bin/app", "--quiet"].',
  'health-check': 'For an image: off ignores its health check.',
  'depends-on': 'The roles that must be Ready before this one starts, such as db,cache.',
  schedule: 'For a job: when it runs, such as 0 3 * * * or @daily.',
};
/** The key that the dialog offers first, by the kind of the role. */
const USUAL = { web: 'health', job: 'schedule', queue: 'concurrency' };

/** `keys` are those of the deployment's config: by role, then by key. */
export function keysCard(live, keys = {}) {
  const rows = Object.entries(keys).flatMap(([role, own]) =>
    Object.entries(own).map(([key, value]) => ({ role, key, value, name: `${role}.${key}` })));
  const list = table({
    label: 'Keys', key: ({ name }) => name,
    empty: emptyState({ icon: 'deployment', title: 'No key is set by hand', text: 'The roles run as their package says.' }),
    columns: [
      { title: 'Key', cell: ({ name }) => h('span', { class: 'wrap' }, name) },
      { title: 'Value', class: 'wide', cell: ({ value }) => shownValue(value) },
      {
        actions: true,
        cell: row => [
          button('Reset', { small: true, kind: 'quiet', 'aria-label': `Reset ${row.name}`, onclick: () => void unset(live, row) }),
          button('Change', { small: true, 'aria-label': `Change ${row.name}`, onclick: detached(() => set(live, row)) }),
        ],
      },
    ],
  });
  list.update(rows.sort((a, b) => a.name.localeCompare(b.name)));
  return card({
    title: 'Keys of roles', flush: true,
    subtitle: ['Health check, affinity, sessions and ', h('a', { href: href(['manual', 'role-keys']) }, 'other keys'),
      ' of service.conf.'],
    actions: live.deployment.roles.length > 0 && button('Set a key', { icon: 'plus', onclick: detached(() => set(live, {})) }),
  }, list);
}

/** The list of keys is refused while a node would ignore them. */
async function set(live, { role, key, value, name }) {
  const requestId = newRequestId();
  const { keys } = await api.get('/role-keys', { query: { project: null } });
  const { roles } = live.deployment;
  const first = roles.find(({ kind }) => kind === 'web') ?? roles[0];
  const hint = h('span');
  const entry = field({ label: 'Name', name: 'entry', mono: true, hint: 'Of the header, port or volume.' });
  const explain = () => {
    entry.control.required = !key && chosen.control.value.endsWith('.NAME');
    entry.hidden = !entry.control.required;
    patch(hint, HINTS[key ?? chosen.control.value] ?? 'As in service.conf, without quotation marks.');
  };
  const keyOf = values => key ?? values.key.replace(/NAME$/, () => values.entry.trim());
  const chosen =
    !key && field({ label: 'Key', name: 'key', options: keys, value: USUAL[first.kind] ?? 'start-timeout', onchange: explain });
  explain();
  await formDialog({
    title: key ? `Change ${name}` : 'Set a key', submit: 'Apply',
    fields: [
      !key && field({ label: 'Role', name: 'role', options: roles.map(one => one.name), value: first.name }), chosen, entry,
      field({ label: 'Value', name: 'value', value: value ?? '', mono: true, autofocus: true, hint }), policyFields(),
    ],
    onsubmit: values => applyChange(live,
      [['key', `${role ?? values.role}.${keyOf(values)}=${values.value}`], ...policy(values), ['requestId', requestId]]),
  });
}

const unset = (live, { role, key, name }) => confirmDestroy({
  title: 'Remove the key that was set by hand?', names: [name], submit: 'Reset',
  text: 'It goes by an update. The value of the package applies again, or else the default.',
  recovery: 'A rollback brings it back.',
  action: () => applyChange(live, [['unset', `${role}.keys.${key}`]]),
});
