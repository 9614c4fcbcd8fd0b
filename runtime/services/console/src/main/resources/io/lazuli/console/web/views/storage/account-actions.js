/** The dialogs that change accounts. Each gives whether it did. */
import { knownProjects, may, refreshAccess } from '../../access.js';
import { api, path } from '../../api.js';
import { confirmDestroy, field, formDialog, h, toast } from '../../ui/index.js';
import { projectField } from '../projects/parts.js';
import { forgetAccountNames } from './frame.js';

/** Gives the name of the new account. */
export const createAccount = () => formDialog({
  title: 'New storage account', submit: 'Create',
  fields: [
    field({ label: 'Name', name: 'name', required: true, autofocus: true, hint: '3 to 24 lower-case letters and digits.' }),
    projectField('owner'),
  ],
  async onsubmit(values) {
    const name = values.name.trim();
    if (!/^[a-z0-9]{3,24}$/.test(name)) throw new Error('The name must have 3 to 24 characters: a-z and 0-9.');
    await api.put(path`/accounts/${name}`, undefined, { query: { project: values.project } });
    await refreshAccess();
    forgetAccountNames();
    toast(`Created the account ${name}.`);
    return name;
  },
});

/** The own account of a project goes only with the project. */
export const canBeDeleted = ({ name, state, project }) =>
  state === 'active' && may('owner', `account/${name}`, project) && !knownProjects().some(({ account }) => account === name);

export const deleteAccount = name => confirmDestroy({
  title: 'Delete account?', names: [name], typeName: name,
  text: 'Its keys stop working, and all its containers, tables and queues are deleted. Versions and soft delete keep nothing.',
  async action() {
    report(`The account ${name} is being deleted.`, await api.delete(path`/accounts/${name}`));
    forgetAccountNames();
  },
});

export const rollKey = (account, number) => confirmDestroy({
  title: `Roll key ${number}?`, names: [`Key ${number} of ${account}`], submit: 'Roll key',
  text: 'A new key replaces it. Programs that use the old key, and links that were signed with it, stop working.'
    + (number === 1 ? ' The connection string and the links of this console use this key.' : ''),
  action: async () => report(`Key ${number} was replaced.`, await api.post(path`/accounts/${account}/keys/${number}/roll`)),
});

export const switchKeys = (account, off) => formDialog({
  title: off ? 'Switch the keys off?' : 'Switch the keys on?', submit: off ? 'Switch off' : 'Switch on', danger: off,
  fields: [h('p', {}, off
    ? `Only identities can then use ${account}. Programs with its connection string, and links that its keys have signed, stop`
      + ' working until you switch the keys on again.'
    : `Whoever has a key of ${account} can then do everything in it. Links that its keys have signed work again.`)],
  onsubmit: async () => report(
    `The keys are ${off ? 'off' : 'on'}.`, await api.post(path`/accounts/${account}/keys/${off ? 'off' : 'on'}`)),
});

function report(done, { unconfirmedNodes }) {
  if (unconfirmedNodes.length === 0) toast(done);
  else toast(`${done} Not reached: ${unconfirmedNodes.join(', ')}. The old key may work there for a short while.`,
    { tone: 'warn' });
}
