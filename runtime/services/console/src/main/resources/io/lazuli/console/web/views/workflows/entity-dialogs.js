// What people do with durable entities.
import { confirmDestroy, field, formatTime, formDialog, toast } from '../../ui/index.js';
import { checkedJson, payloadField } from './dialogs.js';

/** Spaces are part of a key. */
function idOf({ name, key }) {
  if (!/^[^@]+$/.test(name.trim())) throw new Error('Write the name without @, and the key into its own field.');
  return `@${name.trim().toLowerCase()}@${key}`;
}

/** Without an `id` it asks for one. Gives the id if the signal was sent. */
export const signalEntity = (hub, id) => formDialog({
  title: 'Send signal', submit: 'Send',
  fields: [
    !id && [field({ label: 'Name of the entity', name: 'name', required: true }),
      field({ label: 'Key', name: 'key', hint: 'The entity need not exist yet.' })],
    field({ label: 'Operation', name: 'operation', required: true }), payloadField('Input'),
    field({
      label: 'Deliver at', name: 'at', type: 'datetime-local', max: '9999-12-30T00:00',
      hint: 'In your time zone. Empty for now. A scheduled signal is not listed until it is due, and cannot be taken back.',
    }),
  ],
  async onsubmit({ operation, payload, at, ...typed }) {
    const target = id ?? idOf(typed);
    const atMillis = at && Math.max(0, new Date(at).getTime());
    await hub.signalEntity({ id: target, operation: operation.trim(), atMillis }, checkedJson(payload));
    toast(atMillis > Date.now() ? `Scheduled the signal for ${formatTime(atMillis)}.` : 'Sent the signal.');
    return target;
  },
});

export const deleteEntity = (hub, id) => confirmDestroy({
  title: 'Delete durable entity?', names: [id],
  text: 'Its state and its waiting signals go, and waiting calls fail. A later operation makes it anew, also a scheduled one.',
  async action() {
    await hub.deleteEntity(id);
    toast('Deleted the durable entity.');
  },
});
