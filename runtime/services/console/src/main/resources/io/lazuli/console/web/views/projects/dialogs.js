/** The dialogs that change projects. Each gives whether it did. */
import { projectsWith, refreshAccess } from '../../access.js';
import { api, path } from '../../api.js';
import { confirmDestroy, field, formDialog, h, notice, patch, toast } from '../../ui/index.js';
import { forgetAccountNames } from '../storage/frame.js';
import { showWarnings } from './parts.js';

const NO_SANDBOX =
  'Its code runs as the user of the nodes, on their network. Whoever may deploy into it can take over the cloud.';
const CONSEQUENCES = {
  deployment: 'Its instances restart with the account, sandbox, network and secrets of that project. Grants on it end.',
  account: 'Its data and keys stay as they are, so roll the keys if the old team must lose access. Grants on it end.',
};
const QUOTAS =
  ['maxInstances', 'maxMemoryMib', 'maxVolumesMib', 'maxSnapshotsMib', 'maxImagesMib', 'maxDatabases', 'maxDatabasesMib'];

const quotaField = (label, name, quota) =>
  field({ label, name, type: 'number', min: 1, step: 1, value: quota?.limit || '', placeholder: 'No limit' });

function settingFields(project) {
  const consequence = h('div', { role: 'status', class: 'stack form-problem' });
  function explain() {
    const boxed = sandbox.control.checked;
    network.control.disabled = !boxed;
    const restarts = project && (project.sandbox !== boxed || Boolean(project.network) !== (boxed && network.control.checked));
    patch(consequence, !boxed && notice({ tone: 'warn' }, NO_SANDBOX),
      restarts && notice({}, 'All instances of the project restart.'));
  }
  const sandbox = field({
    label: 'Run its code in a sandbox', name: 'sandbox', type: 'checkbox', checked: project?.sandbox ?? true, onchange: explain,
  });
  const network = field({
    label: project ? 'Give it its own network' : 'Give it its own network, if the cloud can', name: 'network', type: 'checkbox',
    checked: !project || Boolean(project.network), onchange: explain,
  });
  explain();
  return [quotaField('Most instances', 'maxInstances', project?.instances),
    quotaField('Most memory of all instances (MiB)', 'maxMemoryMib', project?.memoryMib),
    quotaField('Most size of all volumes (MiB)', 'maxVolumesMib', project?.volumesMib),
    quotaField('Most size of all snapshots (MiB)', 'maxSnapshotsMib', project?.snapshotsMib),
    quotaField('Most size of all images (MiB)', 'maxImagesMib', project?.imagesMib),
    quotaField('Most databases', 'maxDatabases', project?.databaseCount),
    quotaField('Most size of all databases (MiB)', 'maxDatabasesMib', project?.databasesMib), sandbox, network, consequence];
}

const settings = values => ({ sandbox: values.sandbox, ...Object.fromEntries(QUOTAS.map(name => [name, Number(values[name])])) });

async function done(title, answer) {
  if (!answer) return undefined;
  forgetAccountNames();
  if (answer.warnings?.length > 0) await showWarnings(title, answer.warnings);
  else toast(`${title}.`);
  await refreshAccess();
  return answer;
}

/** Gives the name of the new project. */
export async function createProject() {
  const answer = await formDialog({
    title: 'New project', submit: 'Create',
    fields: [
      field({
        label: 'Name', name: 'name', required: true, maxlength: 63, autofocus: true,
        hint: 'Lower-case letters, digits and hyphens.',
      }),
      field({
        label: 'Its storage account (optional)', name: 'account', maxlength: 24,
        hint: "A new account, which its roles get. By default it has the project's name without hyphens.",
      }),
      settingFields(),
    ],
    onsubmit(values) {
      if (!/^[a-z0-9]/.test(values.name.trim())) throw new Error('The name must begin with a lower-case letter or a digit.');
      return api.put(path`/projects/${values.name.trim()}`, undefined,
        { query: { account: values.account.trim(), ...settings(values), network: values.network ? null : false } });
    },
  });
  return (await done(`Created the project ${answer?.project.name}`, answer))?.project.name;
}

export const changeProject = async project => done(`Changed ${project.name}`, await formDialog({
  title: `Isolation and quotas of ${project.name}`, fields: settingFields(project),
  onsubmit: values => api.post(path`/projects/${project.name}/settings`, {}, {
    // A box that was left alone must not undo what another owner has chosen meanwhile.
    query: {
      ...settings(values), sandbox: values.sandbox === project.sandbox ? null : values.sandbox,
      network: !values.sandbox || values.network === Boolean(project.network) ? null : values.network,
    },
  }),
}));

export const grantWildcard = async project => done(`Granted a wildcard to ${project}`, await formDialog({
  title: `Grant a wildcard to ${project}`, submit: 'Grant',
  fields: [field({
    label: 'Wildcard', name: 'wildcard', required: true, maxlength: 253, autofocus: true, placeholder: '*.example.org',
    hint: 'Other projects can then add no route below its domain.',
  })],
  // With the star, no text is a segment of dots, which would change the path.
  onsubmit: ({ wildcard }) => api.put(path`/projects/${project}/wildcards/${wildcard.trim().replace(/^(\*\.)?/, '*.')}`),
}));

export const revokeWildcard = async (project, wildcard) => done(`Revoked ${wildcard}`, await formDialog({
  title: `Revoke ${wildcard}?`, submit: 'Revoke',
  fields: [h('p', `Every project can then add routes below its domain. No deployment of ${project} may have a route on it.`)],
  onsubmit: () => api.delete(path`/projects/${project}/wildcards/${wildcard}`),
}));

export const otherOwnedProjects = from => projectsWith('owner').filter(name => name !== from);

/** `kind` is 'deployment' or 'account'. */
export const move = async (kind, name, from) => done(`Moved ${name}`, await formDialog({
  title: `Move ${name} out of ${from}?`, submit: 'Move',
  fields: [field({ label: 'To the project', name: 'to', options: otherOwnedProjects(from) }), notice({}, CONSEQUENCES[kind])],
  onsubmit: ({ to }) => api.post(`/${kind}s${path`/${name}/move`}`, {}, { query: { to } }),
}));

export const purge = name => confirmDestroy({
  title: `Purge ${name}?`, names: [name], submit: 'Purge',
  text: 'The state, the volumes and the logs that are left of it are deleted, and every project can use its name.',
  action: () => api.delete(path`/deployments/${name}`, { query: { state: 'purge' } }),
});

export const removeProject = async ({ name, account }) => done(`Removed the project ${name}`, await formDialog({
  title: `Remove ${name}?`, submit: 'Remove', danger: true,
  fields: [
    h('p', `Its secrets, its grants and its account ${account} go too. It must own nothing else.`),
    field({ label: 'Also if that account has data', name: 'deleteData', type: 'checkbox' }),
    notice({ tone: 'warn' }, 'This cannot be undone.'),
    field({ label: ['Type ', h('code', name), ' to confirm'], name: 'typed', required: true }),
  ],
  async onsubmit({ typed, deleteData }) {
    if (typed.trim() !== name) throw new Error('The name does not match.');
    await api.delete(path`/projects/${name}`, { query: { deleteData } });
  },
}));
