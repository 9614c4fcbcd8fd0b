/** The secrets of the projects that are shown. A value enters the page only when an owner asks for it. */
import { chosenProject, may, projectsWith } from '../../access.js';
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
import { failuresNotice, gather, pollMillisFor } from '../projects/gather.js';
import { projectField, projectLink, showWarnings } from '../projects/parts.js';

const NAME = /^[A-Za-z0-9][A-Za-z0-9._-]{0,127}$/;
const NAME_RULE = '1 to 128 letters, digits, dots, hyphens and underscores, with a letter or digit first.';

export const routes = { '/secrets': showSecrets };

const shownProjects = () => chosenProject() ? [chosenProject()] : projectsWith('operator');
const owns = project => may('owner', `project/${project}`);

const readSecrets = (projects, signal) => gather(projects, async project =>
  (await api.get('/secrets', { query: { project }, signal })).secrets.map(secret => ({ ...secret, project })));

/** By name. */
export async function search(text, signal) {
  return (await readSecrets(shownProjects(), signal)).rows.filter(({ name }) => name.toLowerCase().includes(text.toLowerCase()))
    .map(({ name, project }) => ({ title: name, detail: `Secret of ${project}`, href: href(['secrets'], { of: project }) }));
}

async function showSecrets(view) {
  const projects = view.query.of ? [view.query.of] : shownProjects();
  const only = projects.length === 1 ? projects[0] : undefined;
  const owner = projects.some(owns);
  const trouble = troubleBox();
  const set = (project, name) => detached(() => setSecret(project, name).then(refresh));
  const create = kind => button('New secret', { icon: 'plus', kind, onclick: set(only) });
  // A value that is shown stays while the list is refreshed.
  const values = new Map();
  const valueOf = ({ project, name, versions }) => {
    const key = `${project} ${name} ${versions.at(-1).version} ${versions.at(-1).atMillis}`;
    if (!values.has(key)) {
      const read = async () => (await api.get(path`/secrets/${name}/value`, { query: { project } })).value;
      values.set(key, hiddenValue(name, read));
    }
    return values.get(key);
  };
  const list = pagedTable(view, {
    label: 'Secrets', key: ({ project, name }) => `${project} ${name}`,
    empty: emptyState({
      icon: 'lock', title: 'No secrets yet', action: create(),
      text: 'A setting of a deployment refers to a secret. Its value appears in no output, history or log.',
    }),
    columns: [
      { title: 'Name', cell: ({ name }) => h('strong', userText(name)) },
      ...only ? [] : [{ title: 'Project', cell: ({ project }) => projectLink(project) }],
      ...owner ? [{ title: 'Value', class: 'wide', cell: one => owns(one.project) && one.versions.length > 0 && valueOf(one) }]
        : [],
      { title: 'Version', align: 'right', cell: ({ versions }) => versions.at(-1)?.version ?? badge('No value', 'bad') },
      { title: 'Set', class: 'nowrap', cell: ({ versions }) => timeAgo(versions.at(-1)?.atMillis) },
      { title: 'Used by', cell: users },
      {
        actions: true,
        cell: ({ project, name, usedBy }) => [
          button('New version', { small: true, 'aria-label': `New version of ${name}`, onclick: set(project, name) }),
          owns(project) && usedBy.length === 0 && button(`Delete ${name}`, {
            icon: 'trash', iconOnly: true, kind: 'quiet', small: true,
            onclick: detached(() => deleteSecret(project, name).then(refresh)),
          }),
        ],
      },
    ],
  });
  const choice = projectsWith('operator').length > 1 && h('select', {
    'aria-label': 'Secrets of', value: only ?? '', onchange: event => view.setQuery({ of: event.target.value, page: null }),
  }, !chosenProject() && h('option', { value: '' }, 'All projects'),
  projectsWith('operator').map(name => h('option', { value: name }, name)));

  const refresh = await poll(async () => {
    const { rows, failures } = await readSecrets(projects, view.signal);
    list.update(rows);
    patch(trouble, failuresNotice(failures));
  }, { signal: view.signal, everyMillis: pollMillisFor(projects), onError: trouble.show });
  view.root.append(pageHeader({
    title: 'Secrets', actions: [choice, create('primary')],
    subtitle: (only ? `Of the project ${only}.` : 'Of all projects that you operate.')
      + (owner ? ' The audit log records who looks at a value.' : ''),
  }), trouble, card({ flush: true }, list));
}

const users = ({ versions, usedBy }) => usedBy.length === 0 ? h('span', { class: 'muted' }, 'Nothing')
  : h('div', usedBy.map(({ deployment, version }) => h('div',
    h('a', { href: href(['deployments', deployment], { tab: 'settings' }) }, deployment),
    version !== versions.at(-1)?.version && [' ', badge(`has version ${version}`, 'warn')])));

/** Without a project it asks for one. */
async function setSecret(given, known) {
  const stored = await formDialog({
    title: known ? `New version of ${known} of ${given}` : given ? `New secret of ${given}` : 'New secret',
    fields: [
      !known && field({ label: 'Name', name: 'name', required: true, mono: true, hint: NAME_RULE }),
      !given && projectField('operator'),
      field({
        label: 'Value', name: 'value', type: 'textarea', rows: 4, required: true, mono: true,
        hint: 'It is kept as it is, with its blanks and line breaks.',
      }),
      known && notice({}, 'The roles that use it restart step by step, with the new value.'),
    ],
    async onsubmit({ project = given, name = known, value }) {
      if (!NAME.test(name.trim())) throw new Error(`A name has ${NAME_RULE}`);
      const existing = known ? [] : (await readSecrets([project])).rows;
      if (existing.some(secret => secret.name === name.trim())) throw new Error('A secret has this name already.');
      return api.put(path`/secrets/${name.trim()}`, { value }, { query: { project } });
    },
  });
  if (!stored) return;
  const { name, version, changed, rolls, needBuild = [] } = stored;
  const updating = rolls.filter(({ state }) => state === 'updating').map(({ deployment }) => deployment);
  toast((changed ? `Stored version ${version} of ${name}.` : `${name} has this value already.`)
    + (updating.length > 0 ? ` Updating ${updating.join(', ')}.` : ''));
  await showWarnings('Not all deployments have it yet',
    rolls.filter(({ state }) => state !== 'updating').map(({ deployment, reason }) => `${deployment}: ${reason}`)
      .concat(needBuild.map(deployment => `${deployment}: its builds get the secret too, so it needs a new build`)));
}

const deleteSecret = (project, name) => confirmDestroy({
  title: `Delete secret of ${project}?`, names: [name], typeName: name,
  text: 'All its versions go. A rollback to a version of a deployment that used it fails then.',
  async action() {
    await api.delete(path`/secrets/${name}`, { query: { project } });
    toast(`Deleted the secret ${name}.`);
  },
});
