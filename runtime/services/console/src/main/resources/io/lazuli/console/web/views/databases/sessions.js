/** The sessions of a database, with their locks. The list does not refresh by itself, so no row moves under its End button. */
import { api, path } from '../../api.js';
import {
  badge, button, card, formatDuration, formatNumber, formDialog, h, loaded, notice, segmented, table, toast, userText,
} from '../../ui/index.js';
import { cellContent } from '../results/cells.js';
import { openTab } from './header.js';

const FILTERS = [{ value: 'all', label: 'All' }, { value: 'locks', label: 'With locks' }];
const MAX_BLOCKERS = 3;

const hasLocks = ({ blocks, awaitedLock, heldLocks }) => blocks > 0 || awaitedLock || heldLocks.length > 0;

export async function showSessions(view) {
  const { signal, params: { name } } = view;
  const filter = () => view.query.show === 'locks' ? 'locks' : 'all';
  await openTab(view, 'sessions');
  const problemBox = h('div', { class: 'stack trouble' });
  const list = loaded(async () => {
    const { sessions, problems } = await api.get(path`/databases/${name}/sessions`, { signal });
    problemBox.replaceChildren(...problems.map(problem => notice({ tone: 'warn' }, problem)));
    return sessionTable(sessions, filter() === 'locks', async session => await endSession(name, session) && list.reload());
  });
  view.root.append(problemBox, card({
    title: 'Sessions and locks', subtitle: 'On all copies. Those that block others come first.', flush: true,
    actions: [
      segmented('Which sessions', FILTERS, filter(), show => {
        view.replaceQuery({ show });
        list.reload();
      }),
      button('Refresh', { icon: 'refresh', iconOnly: true, onclick: () => list.reload() }),
    ],
  }, list));
}

const lines = (first, ...details) =>
  h('div', h('div', first), details.filter(Boolean).map(detail => h('div', { class: 'muted small' }, detail)));

const sessionTable = (sessions, onlyLocks, end) => table({
  label: 'Sessions', rows: onlyLocks ? sessions.filter(hasLocks) : sessions, key: ({ node, pid }) => `${node} ${pid}`,
  empty: onlyLocks ? 'No session waits for a lock, or holds a notable one' : 'No sessions',
  columns: [
    {
      title: 'Session', class: 'nowrap',
      cell: ({ pid, node, standby, sessionMillis }) =>
        lines(String(pid), `${node}, ${standby ? 'standby' : 'primary'}`, `for ${formatDuration(sessionMillis)}`),
    },
    {
      title: 'Login',
      cell: ({ login, database, application }) =>
        lines(userText(login), ['in ', userText(database)], application && userText(application)),
    },
    {
      title: 'State', class: 'nowrap',
      cell: ({ state, transactionMillis, statementMillis, waitEvent }) => lines(state,
        transactionMillis !== null && `transaction: ${formatDuration(transactionMillis)}`,
        statementMillis !== null && `${state === 'active' ? 'statement' : 'last statement'}: ${formatDuration(statementMillis)}`,
        state === 'active' && waitEvent),
    },
    { title: 'Locks', class: 'whole-line', cell: session => hasLocks(session) ? locksOf(session, sessions) : '–' },
    {
      title: 'Statement', class: 'statement whole-line',
      cell: ({ statement }) => cellContent(statement, { name: 'the statement', characters: 160 }),
    },
    {
      actions: true,
      cell: session => button('End', {
        small: true, 'aria-label': `End the session ${session.pid} on ${session.node}`, onclick: () => end(session),
      }),
    },
  ],
});

function locksOf({ node, blocks, blockedBy, awaitedLock, heldLocks }, sessions) {
  const lock = (verb, { mode, target }) => [`${verb} ${mode} on `, userText(target)];
  const blocker = pid => sessions.some(one => one.node === node && one.pid === pid) ? pid : `${pid} (system)`;
  const blockers = blockedBy.slice(0, MAX_BLOCKERS).map(blocker).join(', ') + (blockedBy.length > MAX_BLOCKERS ? ', …' : '');
  return lines(
    h('span', { class: 'row' },
      blocks > 0 && badge(`Blocks ${formatNumber(blocks)}`, 'bad'), blockers !== '' && badge(`Blocked by ${blockers}`, 'warn')),
    awaitedLock && lock('Waits for', awaitedLock), ...heldLocks.map(held => lock('Holds', held)));
}

const endSession = (name, { pid, node, login, startedAtMillis, statement }) => formDialog({
  title: `End the session ${pid} on ${node}?`, submit: 'End session', danger: true,
  fields: [
    h('p', 'The connection of ', userText(login), ' is closed, and its open transaction is rolled back.'),
    statement !== '' && h('pre', { class: 'code', tabindex: 0 }, statement),
  ],
  async onsubmit() {
    const { gone } = await api.delete(path`/databases/${name}/sessions/${pid}`, { query: { node, startedAtMillis } });
    toast(gone ? `Ended the session ${pid}.` : `The session ${pid} is told to end, and still runs.`);
  },
});
