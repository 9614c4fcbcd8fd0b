/** The dialogs that change databases. Each gives whether it did. */
import { refreshAccess } from '../../access.js';
import { api, path } from '../../api.js';
import { confirmDestroy, field, formatTime, formDialog, h, notice, toast } from '../../ui/index.js';
import { projectField, showWarnings } from '../projects/parts.js';
import { readArchive, serves, standbysOf } from './parts.js';

const ARCHIVE_MILLIS = 10_000;
const NAME = /^[a-z][a-z0-9_-]{0,39}$/;
export const NAME_RULE = '1 to 40 lower-case letters, digits, hyphens and underscores, with a letter first.';

export function checkedName(text) {
  if (!NAME.test(text.trim())) throw new Error(`A name has ${NAME_RULE}`);
  return text.trim();
}

/** With it, a second click after a lost answer is no conflict. */
export const newRequestId = () => crypto.getRandomValues(new Uint32Array(4)).join('-');

/** Gives the name of the new database. */
export function createDatabase() {
  const requestId = newRequestId();
  return formDialog({
    title: 'New database', submit: 'Create',
    fields: [field({ label: 'Name', name: 'name', required: true, autofocus: true, hint: NAME_RULE }), projectField('operator')],
    async onsubmit(values) {
      const name = checkedName(values.name);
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

export async function deleteDatabase({ name, id }) {
  // Without an answer the dialog promises nothing.
  const archive = await readArchive({ name, id }, AbortSignal.timeout(ARCHIVE_MILLIS)).catch(() => undefined);
  return confirmDestroy({
    title: 'Delete database?', names: [name], typeName: name,
    text: 'Its connections are closed. All its copies are erased, and so are its reports.',
    recovery: archive?.ranges.length > 0 ? `Its archive stays, and has what was committed until ${
      formatTime(archive.ranges.at(-1).toMillis)}. Restore or purge it under “Deleted databases”.` : undefined,
    async action() {
      await api.delete(path`/databases/${name}`, { query: { id } });
      toast(`Deleted the database ${name}.`);
    },
  });
}
