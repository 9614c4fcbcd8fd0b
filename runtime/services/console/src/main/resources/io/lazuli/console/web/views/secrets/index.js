/** The secrets of one project. A value enters the page only when an owner asks for it. */
import { may, projectsWith } from '../../access.js';
import { api, path } from '../../api.js';
import { href } from '../../links.js';
import { poll } from '../../live.js';
import { detached } from '../../ui/detached.js';
import { hiddenValue } from '../../ui/hidden-value.js';
import {
  badge, button, card, confirmDestroy, emptyState, field, formDialog, h, notice, pageHeader, patch, timeAgo, toast, troubleBox,
  userText,
} from '../../ui/index.js';
import { pagedTable } from '../../ui/paged-table.js';
import { likelyProject, showWarnings } from '../projects/parts.js';

const POLL_MILLIS = 5000;
const NAME = /^[A-Za-z0-9][A-Za-z0-9._-]{0,127}$/;
const NAME_RULE = '1 to 128 letters, digits, dots, hyphens and underscores, with a letter or digit first.';

export const routes = { '/secrets': showSecrets };

/** By name, in the project that the page would show. */
export async function search(text, signal) {
  const { project, secrets } = await api.get('/secrets', { query: { project: likelyProject('operator') }, signal });
  return secrets.filter(({ name }) => name.toLowerCase().includes(text.toLowerCase()))
    .map(({ name }) => ({ title: name, detail: `Secret of ${project}`, href: href(['secrets'], { of: project }) }));
}

async function showSecrets(view) {
  const project = view.query.of ?? likelyProject('operator');
  const options = { query: { project } };
  const owner = may('owner', `project/${project}`);
  const trouble = troubleBox();
  let secrets = [];
  const set = name => detached(() => setSecret(project, name, secrets).then(refresh));
  const create = kind => button('New secret', { icon: 'plus', kind, onclick: set() });
  // A value that is shown stays while the list is refreshed.
  const values = new Map();
  const valueOf = ({ name, versions }) => {
    const key = `${name} ${versions.at(-1).version}`;
    if (!values.has(key)) {
      values.set(key, hiddenValue(name, async () => (await api.get(path`/secrets/${name}/value`, options)).value));
    }
    return values.get(key);
  };
  const list = pagedTable(view, {
    label: 'Secrets', key: ({ name }) => name,
    empty: emptyState({
      icon: 'lock', title: 'No secrets yet', action: create(),
      text: 'A setting of a deployment refers to a secret. Its value appears in no output, history or log.',
    }),
    columns: [
      { title: 'Name', cell: ({ name }) => h('strong', userText(name)) },
      ...owner ? [{ title: 'Value', class: 'wide', cell: secret => secret.versions.length > 0 && valueOf(secret) }] : [],
      { title: 'Version', align: 'right', cell: ({ versions }) => versions.at(-1)?.version ?? badge('No value', 'bad') },
      { title: 'Set', class: 'nowrap', cell: ({ versions }) => timeAgo(versions.at(-1)?.atMillis) },
      { title: 'Used by', cell: users },
      {
        actions: true,
        cell: ({ name, usedBy }) => [
          button('New version', { small: true, 'aria-label': `New version of ${name}`, onclick: set(name) }),
          owner && usedBy.length === 0 && button(`Delete ${name}`, {
            icon: 'trash', iconOnly: true, kind: 'quiet', small: true,
            onclick: detached(() => deleteSecret(name, options).then(refresh)),
          }),
        ],
      },
    ],
  });
  const choice = projectsWith('operator').length > 1 && h('select', {
    'aria-label': 'Secrets of', value: project, onchange: event => view.setQuery({ of: event.target.value, page: null }),
  }, projectsWith('operator').map(name => h('option', { value: name }, name)));

  const refresh = await poll(async () => {
    ({ secrets } = await api.get('/secrets', { ...options, signal: view.signal }));
    list.update(secrets);
    patch(trouble);
  }, { signal: view.signal, everyMillis: POLL_MILLIS, onError: trouble.show });
  view.root.append(pageHeader({
    title: 'Secrets', actions: [choice, create('primary')],
    subtitle: `Of the project ${project}.${owner ? ' The audit log records who looks at a value.' : ''}`,
  }), trouble, card({ flush: true }, list));
}

const users = ({ versions, usedBy }) => usedBy.length === 0 ? h('span', { class: 'muted' }, 'Nothing')
  : h('div', usedBy.map(({ deployment, version }) => h('div',
    h('a', { href: href(['deployments', deployment], { tab: 'settings' }) }, deployment),
    version !== versions.at(-1)?.version && [' ', badge(`has version ${version}`, 'warn')])));

async function setSecret(project, known, existing) {
  const stored = await formDialog({
    title: known ? `New version of ${known}` : `New secret of ${project}`,
    fields: [
      !known && field({ label: 'Name', name: 'name', required: true, mono: true, hint: NAME_RULE }),
      field({
        label: 'Value', name: 'value', type: 'textarea', rows: 4, required: true, mono: true,
        hint: 'It is kept as it is, with its blanks and line breaks.',
      }),
      known && notice({}, 'The roles that use it restart step by step, with the new value.'),
    ],
    onsubmit({ name = known, value }) {
      if (!NAME.test(name.trim())) throw new Error(`A name has ${NAME_RULE}`);
      if (!known && existing.some(secret => secret.name === name.trim())) throw new Error('A secret has this name already.');
      return api.put(path`/secrets/${name.trim()}`, { value }, { query: { project } });
    },
  });
  if (!stored) return;
  const { name, version, changed, rolls } = stored;
  const updating = rolls.filter(({ state }) => state === 'updating').map(({ deployment }) => deployment);
  toast((changed ? `Stored version ${version} of ${name}.` : `${name} has this value already.`)
    + (updating.length > 0 ? ` Updating ${updating.join(', ')}.` : ''));
  await showWarnings('Not all deployments have it yet',
    rolls.filter(({ state }) => state !== 'updating').map(({ deployment, reason }) => `${deployment}: ${reason}`));
}

const deleteSecret = (name, options) => confirmDestroy({
  title: 'Delete secret?', names: [name], typeName: name,
  text: 'All its versions go. A rollback to a version of a deployment that used it fails then.',
  async action() {
    await api.delete(path`/secrets/${name}`, options);
    toast(`Deleted the secret ${name}.`);
  },
});
