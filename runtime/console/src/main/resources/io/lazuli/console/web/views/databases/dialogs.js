/** The dialogs that change databases. Each gives whether it did. */
import { refreshAccess } from '../../access.js';
import { api, path } from '../../api.js';
import { confirmDestroy, field, formDialog, h, notice, toast } from '../../ui/index.js';
import { projectField, showWarnings } from '../projects/parts.js';
import { serves, standbysOf } from './parts.js';

const NAME = /^[a-z][a-z0-9_-]{0,39}$/;
const NAME_RULE = '1 to 40 lower-case letters, digits, hyphens and underscores, with a letter first.';

/** Gives the name of the new database. */
export function createDatabase() {
  // With it, a second click after a lost answer is no conflict.
  const requestId = crypto.getRandomValues(new Uint32Array(4)).join('-');
  return formDialog({
    title: 'New database', submit: 'Create',
    fields: [field({ label: 'Name', name: 'name', required: true, autofocus: true, hint: NAME_RULE }), projectField('operator')],
    async onsubmit(values) {
      const name = values.name.trim();
      if (!NAME.test(name)) throw new Error(`A name has ${NAME_RULE}`);
      const database = await api.put(path`/databases/${name}`, undefined, { query: { project: values.project, requestId } });
      await refreshAccess();
      toast(serves(database) ? `Created the database ${name}.` : `The database ${name} is being created.`);
      return name;
    },
  });
}

export const switchOver = database => formDialog({
  title: `Switch ${database.name} over?`, submit: 'Switch over',
  fields: [
    field({
      label: 'Next primary', name: 'to',
      options: [{ value: '', label: 'The best standby' }, ...standbysOf(database).filter(one => one.votes).map(one => one.node)],
    }),
    notice({}, 'Open connections are closed, and new ones wait for a moment. No commit is lost.'),
  ],
  async onsubmit({ to }) {
    await api.post(path`/databases/${database.name}/switchover`, undefined, { query: { to } });
    toast('The switchover has begun.');
  },
});

export async function rollPassword({ name, user, passwordVersion }) {
  const rolled = await formDialog({
    title: `Roll the password of ${name}?`, submit: 'Roll password', danger: true,
    fields: [
      h('p', `The other login gets a new password, and its old one stops working. That of ${user} works until the next roll.`),
      notice({}, 'The roles that name this database restart step by step, with the new login.'),
    ],
    onsubmit: () => api.post(path`/databases/${name}/password/roll`, undefined, { query: { from: passwordVersion } }),
  });
  if (!rolled) return false;
  toast(`The login is now ${rolled.user}.`);
  await showWarnings('Not all deployments have it yet', rolled.deployments);
  return true;
}

export const deleteDatabase = ({ name, id }) => confirmDestroy({
  title: 'Delete database?', names: [name], typeName: name, text: 'Its connections are closed, and all its copies are erased.',
  async action() {
    await api.delete(path`/databases/${name}`, { query: { id } });
    toast(`Deleted the database ${name}.`);
  },
});
