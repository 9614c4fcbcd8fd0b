/** One database: its problems, its copies, and how programs reach it. */
import { may } from '../../access.js';
import { api, path } from '../../api.js';
import { poll } from '../../live.js';
import { detached } from '../../ui/detached.js';
import { hiddenValue } from '../../ui/hidden-value.js';
import {
  badge, button, card, copyField, copyFields, formatNumber, h, notice, patch, setChildren, stat, stats, table, troubleBox,
} from '../../ui/index.js';
import { withCommands } from '../deployments/troubles.js';
import { archiveCard } from './archive.js';
import { rollPassword, switchOver } from './dialogs.js';
import { databaseHeader } from './header.js';
import { copiesText, isReadOnly, lagText, serves, sizeText, standbysOf, stateBadges } from './parts.js';

const ROLES = {
  primary: ['Primary', 'ok'], standby: ['Standby'], starting: ['Starting', 'info'], copying: ['Copying', 'info'],
  rewinding: ['Rewinding', 'info'], failed: ['Failed', 'bad'], away: ['Away', 'warn'],
};
const SECRET_VALUES = { password: 'Password', url: 'URL', jdbcUrl: 'JDBC URL', readUrl: 'URL for reading' };

export async function showDatabase(view) {
  const { signal, params: { name } } = view;
  const [state, problems, login, trouble] = [h('span'), h('div', { class: 'stack' }), h('div'), troubleBox()];
  const [size, connections, count, failovers] = ['Size', 'Connections', 'Copies', 'Failovers'].map(label => stat({ label }));
  const copies = copyTable();
  let database;
  const allows = role => may(role, `database/${name}`, database.project);
  const change = dialog => detached(() => dialog(database).then(refresh));
  const switchButton = button('Switch over', { icon: 'refresh', onclick: change(switchOver) });

  async function read() {
    const before = database;
    database = await api.get(path`/databases/${name}`, { signal });
    patch(state, stateBadges(database));
    const tone = database.state === 'waiting' || isReadOnly(database) ? 'bad' : 'warn';
    const told = (texts, options) => texts.map(text => notice(options, h('div', { class: 'wrap' }, withCommands(text))));
    const notices = [...told(database.problems, { tone }), ...told(database.notes ?? [], { tone: 'info' })];
    patch(problems, notices);
    problems.hidden = notices.length === 0;
    size.update({ value: sizeText(database), hint: 'without WAL' });
    connections.update({ value: formatNumber(database.connections), hint: 'to all copies' });
    count.update({ value: copiesText(database), hint: database.wantedCopies === 1 ? 'no standby can take over' : '' });
    failovers.update({ value: formatNumber(database.failovers), hint: 'since it was created' });
    copies.update(database.copies);
    switchButton.hidden = !allows('operator') || !serves(database) || !standbysOf(database).some(({ votes }) => votes);
    // A password that is shown stays until it is no longer the current one.
    if (before?.id !== database.id || before.passwordVersion !== database.passwordVersion) {
      setChildren(login, loginFields(database, allows('owner'), signal));
    }
    patch(trouble);
  }

  const refresh = await poll(read, { signal, onError: error => error.status === 404 ? view.reload() : trouble.show(error) });
  view.root.append(
    ...databaseHeader(database, '', state),
    trouble, problems, stats(size, connections, count, failovers),
    card({ title: 'Copies', flush: true, actions: switchButton }, copies), archiveCard(database, signal),
    card({
      title: 'Connect', actions: allows('owner') && button('Roll password', { icon: 'key', onclick: change(rollPassword) }),
      subtitle: allows('owner') ? 'The audit log records who looks at the password.' : 'Only an owner sees the password.',
    }, login));
}

const copyTable = () => table({
  label: 'Copies', key: ({ node }) => node, empty: 'No copy is known now',
  columns: [
    { title: 'Node', cell: ({ node }) => h('strong', { class: 'wrap' }, node) },
    {
      title: 'Role',
      cell: ({ role, votes }) => h('span', { class: 'row' }, badge(...ROLES[role] ?? [role]), !votes && badge('No vote', 'warn')),
    },
    { title: 'Version', cell: ({ version }) => version || '–', hideOnPhone: true },
    { title: 'Lag', align: 'right', cell: copy => copy.role === 'primary' ? '–' : lagText([copy]) },
    { title: 'Size', align: 'right', cell: sizeText, hideOnPhone: true },
    { title: 'Connections', align: 'right', cell: ({ connections }) => formatNumber(connections) },
  ],
});

function loginFields({ name, user, address }, owner, signal) {
  const secret = key => async () => {
    const login = await api.get(path`/databases/${name}/password`, { signal });
    return { url: login.publicUrl, jdbcUrl: login.publicJdbcUrl, readUrl: login.publicReadUrl }[key] ?? login[key];
  };
  return copyFields([
    ['In service.conf', copyField(`databases = [${name}]`, 'line for service.conf')],
    ['Address', copyField(`${address.publicHost ?? address.host}:${address.port}`, 'address')],
    ['User', copyField(user, 'user')],
    ...owner ? Object.entries(SECRET_VALUES).map(([key, label]) => [label, hiddenValue(label, secret(key))]) : [],
  ]);
}
