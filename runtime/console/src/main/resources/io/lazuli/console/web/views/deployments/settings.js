import { api, path } from '../../api.js';
import { badge, button, card, confirmDestroy, field, formDialog, h, loaded, userText } from '../../ui/index.js';
import { pagedTable } from '../../ui/paged-table.js';
import { begun } from './actions.js';
import { assignment, changeQuery, newRequestId, policy, policyFields, propertyOf, shownValue } from './changes.js';

const HINTS = {
  memory: 'The heap of the role\'s JVMs, such as 512M or 1G.',
  routes: 'All routes of the role, such as shop.example.com,/api. Empty for none.',
};

export async function settingsTab(view, live) {
  const content = loaded(async () => card({
    title: 'Settings', subtitle: 'A change is an update. Values set by hand outlive later updates.', flush: true,
    actions: button('Add a setting', { icon: 'plus', onclick: () => void change(live, {}) }),
  }, settingsTable(view, live, await readSettings(live, view.signal))));
  const revision = () => `${live.history.current} ${live.history.update?.version}`;
  let shown = revision();
  live.watch(() => {
    if (shown !== revision()) content.reload();
    shown = revision();
  });
  return content;
}

/** The API tells the names of a package's settings. The diff against the same package tells the values that were set by hand. */
async function readSettings({ base, deployment }, signal) {
  const digest = deployment.packageDigest;
  const [{ roles: declared }, { differences }] = await Promise.all([
    api.get(path`/packages/${digest}/settings`, { signal }), api.get(`${base}/diff`, { query: { package: digest }, signal })]);
  const byHand = new Map(differences.filter(({ overridden }) => overridden).map(({ key, after }) => [key, after ?? '']));
  return deployment.roles.flatMap(({ name: role, kind }) => {
    const properties = new Set([
      'memory', ...kind === 'web' ? ['routes'] : [], ...(declared[role] ?? []).map(name => `settings.${name}`),
      ...[...byHand.keys()].filter(key => key.startsWith(`${role}.`)).map(key => key.slice(role.length + 1)),
    ]);
    return [...properties].map(property => {
      const key = `${role}.${property}`;
      return { role, property, key, value: byHand.get(key), missing: deployment.missingSettings?.includes(key) };
    });
  });
}

const settingsTable = (view, live, rows) => pagedTable(view, {
  label: 'Settings', rows, key: ({ key }) => key,
  columns: [
    { title: 'Key', cell: ({ key }) => userText(key) },
    {
      title: 'Value',
      cell: ({ key, value, missing }) => missing ? badge('Missing', 'bad')
        : value === undefined ? h('span', { class: 'muted' }, 'As in the package') : shownValue(key, value),
    },
    {
      actions: true,
      cell: row => [
        row.value !== undefined
          && button('Reset', {
            small: true, kind: 'quiet', 'aria-label': `Reset ${row.key}`, onclick: () => void reset(live, row),
          }),
        button('Change', { small: true, 'aria-label': `Change ${row.key}`, onclick: () => void change(live, row) }),
      ],
    },
  ],
});

async function set(live, pairs) {
  const { effect, version } = await api.post(`${live.base}/set${changeQuery(pairs)}`, {});
  begun(live, effect === 'unchanged' ? 'Nothing changes.' : `Updating to version ${version}.`);
}

function change(live, { role, property, key, value }) {
  const requestId = newRequestId();
  return formDialog({
    title: key ? `Change ${key}` : 'Add a setting', submit: 'Apply',
    fields: [
      !key && [
        field({ label: 'Role', name: 'role', options: live.deployment.roles.map(({ name }) => name) }),
        field({ label: 'Name', name: 'name', required: true, mono: true }),
      ],
      field({
        label: 'Value', name: 'value', value, mono: true, autofocus: Boolean(key),
        hint: HINTS[property] ?? 'It takes the place of the value in the package, also if it is empty.',
        ...value?.includes('\n') && { type: 'textarea' },
      }),
      policyFields(),
    ],
    onsubmit: values => set(live, [
      ...assignment(role ?? values.role, property ?? propertyOf(values.name.trim()), values.value), ...policy(values),
      ['requestId', requestId],
    ]),
  });
}

const reset = (live, { key, property }) => confirmDestroy({
  title: 'Return to the value of the package?', names: [key], submit: 'Reset',
  text: 'The value that was set by hand goes, by an update.',
  recovery: property === 'instances' ? 'You can scale the role again.' : 'A rollback brings it back.',
  action: () => set(live, [['unset', key]]),
});
