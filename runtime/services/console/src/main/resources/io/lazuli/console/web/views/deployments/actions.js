/** Changes of a deployment, each with the question that comes before it. They take the `live` of detail.js. */
import { api, path } from '../../api.js';
import { confirmDestroy, field, formDialog, h, notice, patch, toast } from '../../ui/index.js';
import {
  changeQuery, commandLosses, lossNotice, newRequestId, policy, policyFields, sendChange, showWarnings,
} from './changes.js';
import { instanceName, shortDigest } from './parts.js';

const FATES = {
  deleted: ' What its actors, entities and workflows stored is deleted.',
  kept: ' What its actors, entities and workflows stored is kept for the next deployment of this name.',
  'adopted-kept': ' Its events from an earlier release of Lazuli are kept; any others are deleted.',
  purged: ' Its state and logs are deleted, and its name becomes free.',
};

const VOLUME_FATES = {
  expiring: ' Its volumes are kept for a week. Deploy the name again in this project to get them back.',
  kept: ' Its volumes are kept for the next deployment of this name in this project.',
  deleted: ' Its volumes are deleted.',
};

/** Tells what a change has begun, and shows it at once. */
export function begun(live, message) {
  toast(message, { tone: 'info' });
  live.refresh();
}

/** Updates the deployment with the package that it has. */
export async function applyChange(live, pairs) {
  const losses = await lossNotice(live.base, pairs);
  if (losses && !await formDialog({ title: `Update ${live.name}?`, submit: 'Update', danger: true, fields: [losses] })) return;
  const { effect, version, warnings } = await sendChange('post', `${live.base}/config`, pairs);
  showWarnings({ warnings });
  begun(live, effect === 'unchanged' ? 'Nothing changes.' : `Updating to version ${version}.`);
}

export async function start(live) {
  await api.post(`${live.base}/start`, {});
  begun(live, `Starting ${live.name}.`);
}

export const stop = live => confirmDestroy({
  title: `Stop ${live.name}?`, submit: 'Stop', text: 'All its instances and schedules stop, and it answers no requests.',
  details: commandLosses(live.base, 'stop').check(),
  recovery: 'Its settings and state stay. You can start it again.',
  async action() {
    await api.post(`${live.base}/stop`, {});
    begun(live, `Stopping ${live.name}.`);
  },
});

export function remove(live) {
  const consequence = h('div', { role: 'status' });
  const explain = () => patch(consequence, state.control.value === 'keep'
    ? notice({}, 'Its settings and history cannot be brought back. The next deployment of this name finds the state again.')
    : notice({ tone: 'warn' }, 'Its settings, its history and this state cannot be brought back, except from a backup.',
      ' Any workflows and durable entities in its hub are deleted.',
      state.control.value === 'purge'
        ? ' Its logs and the grants on it go too, and every project can use its name. Any volumes are deleted at once.'
        : ' Any volumes are deleted after a week.'));
  const state = field({
    label: 'What its actors, entities and workflows have stored', name: 'state', onchange: explain,
    options: [
      { value: 'keep', label: 'Keep it' }, { value: 'delete', label: 'Delete it' },
      { value: 'delete-all', label: 'Delete it, also events from an earlier release' },
      { value: 'purge', label: 'Purge: delete it and the logs, and free the name' },
    ],
  });
  explain();
  return formDialog({
    title: `Remove ${live.name}?`, submit: 'Remove', danger: true,
    fields: [
      h('p', { class: 'wrap' }, `Its roles stop and go: ${live.deployment.roles.map(role => role.name).join(', ')}. `,
        'Queues, tables and blobs are kept.'),
      state, consequence, field({ label: ['Type ', h('code', live.name), ' to confirm'], name: 'typed', required: true }),
    ],
    async onsubmit(values) {
      if (values.typed.trim() !== live.name) throw new Error('The name does not match.');
      const answer = await api.delete(live.base, { query: { state: values.state } });
      begun(live, `Removing ${live.name}.${FATES[answer?.state] ?? ''}${VOLUME_FATES[answer?.volumes?.fate] ?? ''}`);
    },
  });
}

export function scale(live, roleName) {
  const role = live.deployment.roles.find(({ name }) => name === roleName);
  const losses = commandLosses(live.base, 'scale');
  return formDialog({
    title: `Scale ${roleName}`, submit: 'Scale',
    fields: [
      field({
        label: 'Instances', name: 'count', type: 'number', min: 0, step: 1, required: true, value: role.instances,
        autofocus: true, hint: 'The number outlives updates. With 0, the role does nothing.',
        oninput: ({ target }) => /^\d{1,6}$/.test(target.value) && losses.check({ count: `${roleName}=${Number(target.value)}` }),
      }),
      losses,
      role.scaling && role.scaling.mode !== 'paused'
        && notice({ tone: 'warn' }, `A count pauses the scale rule of ${roleName} until you resume it.`),
    ],
    async onsubmit({ count }) {
      await api.post(`${live.base}/scale`, { [roleName]: Number(count) });
      begun(live, `Scaling ${roleName} to ${Number(count)}.`);
    },
  });
}

export const restart = (live, instance) => confirmDestroy({
  title: `Restart ${instanceName(instance)}?`, submit: 'Restart', text: 'The instance stops and loses what it holds in memory.',
  details: commandLosses(live.base, 'restart').check({ role: instance.role, index: instance.index }),
  recovery: 'It starts again at once. What it has stored stays.',
  async action() {
    await api.post(live.base + path`/instances/${instance.role}/${instance.index}/restart`, {});
    begun(live, `Restarting ${instanceName(instance)}.`);
  },
});

/** Restarts all instances, or those of one role, by an update. */
export function restartAll(live) {
  const requestId = newRequestId();
  const roles = live.deployment.roles.filter(({ instances }) => instances > 0).map(({ name }) => name);
  const losses = commandLosses(live.base, 'restart').check();
  return formDialog({
    title: `Restart ${live.name}?`, submit: 'Restart',
    fields: [
      h('p', 'The instances are replaced step by step, as in an update. They lose what they hold in memory.'),
      roles.length > 1 && field({
        label: 'Role', name: 'role', options: [{ value: '', label: 'All roles' }, ...roles],
        onchange: ({ target }) => losses.check({ role: target.value || null }),
      }),
      losses,
    ],
    async onsubmit({ role }) {
      await api.post(`${live.base}/restart`, {}, { query: { role, requestId } });
      begun(live, `Restarting ${role ? `${live.name}/${role}` : live.name}.`);
    },
  });
}

const weakenField = () => field({
  label: 'Allow a weaker sign-in (--weaken-sign-in)', name: 'weakenSignIn', type: 'checkbox',
  hint: 'Otherwise each role keeps the protection that it has now.',
});

export function rollBack(live, { version, packageDigest }) {
  const requestId = newRequestId();
  return formDialog({
    title: `Roll back to version ${version}?`, submit: 'Roll back',
    fields: [
      h('p', `${live.name} returns to the package `, shortDigest(packageDigest),
        ` and to the settings, memory and routes of version ${version}, step by step and as a new version.`),
      commandLosses(live.base, 'rollback').check({ version }),
      notice({}, 'The numbers of instances stay. Migrations are not undone.'), weakenField(), policyFields(),
    ],
    async onsubmit(values) {
      const query = changeQuery([['version', version], ...policy(values), ['requestId', requestId],
        ...values.weakenSignIn ? [['weakenSignIn', true]] : []]);
      const { effect, warnings } = await api.post(`${live.base}/rollback${query}`, {});
      showWarnings({ warnings });
      begun(live, effect === 'unchanged' ? `Nothing changes: ${live.name} runs this already.`
        : `Rolling back to version ${version}.`);
    },
  });
}

export const cancelUpdate = (live, version, before = live.history.current) => formDialog({
  title: `Undo the update to version ${version}?`, submit: 'Undo update', danger: true,
  fields: [
    h('p', 'The instances that have the new version get the old one back. Migrations are not undone.'),
    notice({}, 'You can make the same update again.'), weakenField(),
  ],
  async onsubmit({ weakenSignIn }) {
    // Naming the version before is right even if the update has ended meanwhile, well or badly.
    const query = { version: before, weakenSignIn: weakenSignIn || null };
    showWarnings(await api.post(`${live.base}/rollback`, {}, { query }));
    begun(live, `Undoing version ${version}.`);
  },
});

export async function resume(live) {
  await api.post(`${live.base}/resume`, {});
  begun(live, 'The update goes on.');
}

export function swap(live) {
  const { current, staged } = live.history;
  const requestId = newRequestId();
  return formDialog({
    title: `Make version ${staged} live?`, submit: 'Swap',
    fields: [
      h('p', `The web roles of version ${staged} get the requests at once. Then the other roles are updated step by step.`),
      notice({}, `Version ${current} stays staged, so you can swap back.`), weakenField(),
    ],
    async onsubmit({ weakenSignIn }) {
      showWarnings(await api.post(`${live.base}/swap`, {}, { query: { requestId, weakenSignIn: weakenSignIn || null } }));
      begun(live, `Swapping to version ${staged}.`);
    },
  });
}

export const discardStaged = live => confirmDestroy({
  title: `Discard the staged version ${live.history.staged}?`, submit: 'Discard',
  text: 'Its instances stop. The live version goes on.',
  recovery: 'You can stage its package again.',
  async action() {
    await api.delete(`${live.base}/staged`);
    begun(live, 'The staged version stops.');
  },
});
