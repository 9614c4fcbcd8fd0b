import { may } from '../../access.js';
import { api } from '../../api.js';
import { href } from '../../links.js';
import { detached } from '../../ui/detached.js';
import { hiddenValue } from '../../ui/hidden-value.js';
import { badge, button, card, confirmDestroy, field, formDialog, h, icon, loaded, userText } from '../../ui/index.js';
import { pagedTable } from '../../ui/paged-table.js';
import { applyChange } from './actions.js';
import { assignment, newRequestId, policy, policyFields, propertyOf, shownValue } from './changes.js';
import { keysCard } from './keys.js';
import { projectOf } from './parts.js';

const ALL_ROLES = '*';
const SETTING = 'settings.';
const SOURCES = { package: 'Package', deployment: 'All roles', role: 'This role' };
const HINTS = {
  memory: 'The heap of the role\'s JVMs, such as 512M or 1G.',
  routes: 'All routes of the role, such as shop.example.com,/api. Empty for none.',
};

export async function settingsTab(view, live) {
  const content = loaded(async () => {
    const { rows, keys } = await readSettings(live, view.signal);
    return [card({
      title: 'Settings', subtitle: 'A change is an update. Values set by hand outlive later updates.', flush: true,
      actions: button('Add a setting', { icon: 'plus', onclick: detached(() => change(live, {})) }),
    }, settingsTable(view, live, rows)), keysCard(live, keys)];
  });
  const revision = () => `${live.history.current} ${live.history.update?.version}`;
  let shown = revision();
  live.watch(() => {
    if (shown !== revision()) content.reload();
    shown = revision();
  });
  return content;
}

/** The config tells the settings. The diff against the same package tells what else was set by hand, such as the memory. */
async function readSettings({ base, deployment }, signal) {
  const [{ settings, keys }, { differences }] = await Promise.all([
    api.get(`${base}/config`, { signal }), api.get(`${base}/diff`, { query: { package: deployment.packageDigest }, signal })]);
  const byHand = new Map(differences.filter(({ overridden }) => overridden).map(({ key, after }) => [key, after ?? '']));
  const missing = deployment.missingSettings ?? [];
  const all = deployment.roles.flatMap(({ name: role, kind }) => {
    const own = ['memory', ...kind === 'web' ? ['routes'] : [], ...byHand.has(`${role}.instances`) ? ['instances'] : []];
    const rows = new Map([
      ...own.map(property => [property,
        { value: byHand.get(`${role}.${property}`), source: byHand.has(`${role}.${property}`) ? 'role' : 'package' }]),
      ...missing.filter(key => key.startsWith(`${role}.`)).map(key => [key.slice(role.length + 1), {}]),
      ...settings.filter(setting => setting.role === role).map(setting => [SETTING + setting.key, setting]),
    ]);
    return [...rows].map(([property, row]) =>
      ({ ...row, role, property, key: `${role}.${property}`, missing: missing.includes(`${role}.${property}`) }));
  });
  return { rows: all, keys };
}

const settingsTable = (view, live, rows) => pagedTable(view, {
  label: 'Settings', rows, key: ({ key }) => key,
  columns: [
    { title: 'Key', cell: ({ key }) => userText(key) },
    { title: 'Value', class: 'wide', cell: row => valueCell(live, row) },
    { title: 'Set for', class: 'nowrap', cell: ({ source }) => h('span', { class: 'muted' }, SOURCES[source] ?? '–') },
    {
      actions: true,
      cell: row => [
        ['role', 'deployment'].includes(row.source) && button('Reset', {
          small: true, kind: 'quiet', 'aria-label': `Reset ${row.key}`, onclick: () => void reset(live, row),
        }),
        button('Change', { small: true, 'aria-label': `Change ${row.key}`, onclick: detached(() => change(live, row)) }),
      ],
    },
  ],
});

const maySeeSecrets = live => may('operator', `project/${projectOf(live.deployment)}`);

function valueCell(live, { role, property, key, value, masked, secret, missing }) {
  if (missing) return badge('Missing', 'bad');
  if (secret) {
    const link = maySeeSecrets(live) ? href(['secrets'], { of: projectOf(live.deployment) }) : null;
    return h('span', { class: 'row' }, icon('lock'), h(link ? 'a' : 'span', { href: link }, userText(secret.name)),
      h('span', { class: 'muted' }, `version ${secret.version}`),
      secret.newest === 0 ? badge('Has no value', 'bad')
        : secret.newest !== secret.version && badge(`The newest is ${secret.newest}`, 'warn'));
  }
  if (masked) {
    return hiddenValue(key, async () => (await api.get(`${live.base}/config/unmasked`)).settings
      .find(setting => setting.role === role && SETTING + setting.key === property)?.value ?? '');
  }
  return value === undefined ? h('span', { class: 'muted' }, 'As in the package') : shownValue(value);
}

/** A masked value comes as null. So its field begins empty, and must be filled. */
async function change(live, { role, property, key, value, masked, secret, source }) {
  const requestId = newRequestId();
  const isSetting = !property || property.startsWith(SETTING);
  const secrets = isSetting && maySeeSecrets(live)
    ? (await api.get('/secrets', { query: { project: projectOf(live.deployment) } })).secrets.map(({ name }) => name) : [];
  const text = field({
    label: 'Value', name: 'value', value: value ?? '', mono: true, autofocus: Boolean(key), required: masked || Boolean(secret),
    hint: HINTS[property] ?? (masked || secret ? 'It replaces the value that is hidden.'
      : 'It takes the place of the value in the package, also if it is empty.'),
    ...(masked || value?.includes('\n')) && { type: 'textarea', rows: 3 },
  });
  const showText = () => {
    text.control.disabled = Boolean(origin && origin.control.value);
    text.hidden = text.control.disabled;
  };
  const origin = secrets.length > 0 && field({
    label: 'Source', name: 'secret', value: secrets.includes(secret?.name) ? secret.name : '', onchange: showText,
    options: [{ value: '', label: 'A plain text' }, ...secrets.map(name => ({ value: name, label: `The secret ${name}` }))],
  });
  showText();
  const roles = key ? [role] : live.deployment.roles.map(({ name }) => name);
  await formDialog({
    title: key ? `Change ${key}` : 'Add a setting', submit: 'Apply',
    fields: [
      // A role's own value would go on overriding one for all.
      isSetting && source !== 'role' && field({
        label: 'Role', name: 'role', options: [...roles, { value: ALL_ROLES, label: 'All roles' }],
        value: source === 'deployment' ? ALL_ROLES : roles[0],
      }),
      !key && field({ label: 'Name', name: 'name', required: true, mono: true }),
      origin, text, policyFields(),
    ],
    onsubmit(values) {
      const [target, chosen] = [values.role ?? role, property ?? propertyOf(values.name.trim())];
      if (values.secret && !chosen.startsWith(SETTING)) throw new Error(`Only a setting can be a secret, and ${chosen} is none.`);
      return applyChange(live, [
        ...values.secret ? [['secret', `${target}.${chosen.slice(SETTING.length)}=${values.secret}`]]
          : assignment(target, chosen, values.value),
        ...policy(values), ['requestId', requestId],
      ]);
    },
  });
}

function reset(live, { role, property, source }) {
  const key = `${source === 'deployment' ? ALL_ROLES : role}.${property}`;
  return confirmDestroy({
    title: 'Remove the value that was set by hand?', names: [key], submit: 'Reset',
    text: source === 'deployment' ? 'It goes for all roles, by an update. The value of the package applies again.'
      : 'It goes by an update. The value for all roles applies again, or else that of the package.',
    recovery: property === 'instances' ? 'You can scale the role again.' : 'A rollback brings it back.',
    action: () => applyChange(live, [['unset', key]]),
  });
}
