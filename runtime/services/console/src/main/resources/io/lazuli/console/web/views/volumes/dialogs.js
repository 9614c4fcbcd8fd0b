/** The changes of a volume. An order gives its request id, or nothing if its dialog was closed. */
import { api } from '../../api.js';
import { confirmDestroy, field, formatDuration, formatTime, formDialog, toast } from '../../ui/index.js';
import { newRequestId } from '../deployments/changes.js';
import { apiPath, fullName } from './parts.js';

const MAX_NOTE_CHARS = 200;

const placeOrder = (volume, requestId, query) => api.put(`${apiPath(volume)}/orders/${requestId}`, undefined, { query });

export async function orderSnapshot(volume) {
  const requestId = newRequestId();
  return await formDialog({
    title: `Snapshot of ${fullName(volume)}`, submit: 'Take snapshot',
    fields: [field({ label: 'Note', name: 'note', maxlength: MAX_NOTE_CHARS, hint: 'The snapshot stays until it is deleted.' })],
    onsubmit: ({ note }) => placeOrder(volume, requestId, { note }),
  }) && requestId;
}

export async function orderRestore(volume, { number, atMillis }) {
  const requestId = newRequestId();
  return await confirmDestroy({
    title: `Restore snapshot ${number}?`, names: [fullName(volume)], submit: 'Restore',
    text: `The volume returns to its content of ${formatTime(atMillis)}. ` + (volume.grouped
      ? 'So do all other volumes of its group, whose instances stop for that, and start again.'
      : 'A running instance stops for that, and starts again.'),
    recovery: 'A snapshot of the present content is taken first.',
    action: () => placeOrder(volume, requestId, { restore: number }),
  }) && requestId;
}

export async function failOver(volume) {
  const { deployment, role, index, node } = volume;
  const { volumes } = await api.get('/volumes', { query: { deployment, project: null } });
  await confirmDestroy({
    title: `Go on without ${node}?`, submit: 'Fail over', typeName: deployment,
    text: `What was written since the newest snapshot is given up. `
      + `If ${node} can store it later, it appears as a stranded snapshot.`
      + (volume.state === 'waiting' ? ` If it is only cut off, its instance may still serve; switch it off first.` : ''),
    names: volumes.filter(other => other.node === node)
      .filter(other => volume.grouped ? other.grouped : other.role === role && other.index === index)
      .map(({ name, newest }) => newest
        ? `${name} goes on from snapshot ${newest.number}, ${formatDuration(newest.ageMillis)} old`
        : `${name} has no snapshot, and starts anew`),
    async action() {
      await api.post(`${apiPath(volume)}/failover`, {}, { query: { node } });
      toast(`${fullName(volume)} has failed over.`);
    },
  });
}
