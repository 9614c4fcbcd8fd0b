/** One volume with its snapshots. */
import { may } from '../../access.js';
import { api } from '../../api.js';
import { href } from '../../links.js';
import { poll } from '../../live.js';
import { detached } from '../../ui/detached.js';
import {
  badge, button, card, emptyState, formatBytes, formatDuration, formatNumber, formatTime, h, notice, pageHeader, patch, sentence,
  stat, stats, timeAgo, toast, troubleBox, userText,
} from '../../ui/index.js';
import { pagedTable } from '../../ui/paged-table.js';
import { failOver, orderRestore, orderSnapshot } from './dialogs.js';
import { apiPath, filesHref, fullName, stateBadge } from './parts.js';

const POLL_MILLIS = 2000;
const NEARLY_FULL = 0.9;
const CAUSES = {
  periodic: ['Periodic'], stop: ['After a stop'], update: ['Before an update'], manual: ['By hand', 'info'],
  'before-restore': ['Before a restore'], restored: ['Restored'], stranded: ['Stranded', 'warn'], head: ['Newest state'],
};

export async function showVolume(view) {
  const [state, subtitle, actions, figures, trouble] = [h('span'), h('span'), h('div', { class: 'row' }), h('div'), troubleBox()];
  const notices = h('div', { class: 'stack' });
  let detail;
  let awaitedId;
  const operates = () => may('operator', `deployment/${detail.volume.deployment}`, detail.volume.project);
  const takesOrders = () => operates() && !['new', 'waiting', 'lost'].includes(detail.volume.state);
  const change = (ask, snapshot) => detached(async () => {
    awaitedId = await ask(detail.volume, snapshot) || awaitedId;
    await refresh();
  });
  const cancel = () => api.delete(`${apiPath(view.params)}/orders/${detail.order.requestId}`).then(refresh);
  const list = snapshotTable(view, snapshot => [
    operates() && button('Browse', {
      small: true, 'aria-label': `Browse snapshot ${snapshot.number}`, href: filesHref(view.params, snapshot.number),
    }),
    takesOrders() && button('Restore', {
      small: true, 'aria-label': `Restore snapshot ${snapshot.number}`, onclick: change(orderRestore, snapshot),
    }),
  ]);

  const refresh = await poll(async () => {
    detail = await api.get(apiPath(view.params), { signal: view.signal });
    const { volume, snapshots, order } = detail;
    patch(state, stateBadge(volume));
    patch(subtitle, placeOf(volume));
    patch(actions, operates() && volume.canFailOver && button('Fail over', { kind: 'danger', onclick: change(failOver) }),
      takesOrders() && button('Take snapshot', { icon: 'plus', kind: 'primary', onclick: change(orderSnapshot) }));
    patch(notices, warningsOf(volume),
      order && notice({ actions: operates() && button('Cancel', { small: true, onclick: cancel }) },
        `A ${order.restores ? 'restore' : 'snapshot'} has been under way since ${formatTime(order.atMillis)}.`));
    notices.hidden = notices.childElementCount === 0;
    patch(figures, figuresOf(volume));
    list.update(snapshots.toReversed());
    patch(trouble);
    const made = snapshots.find(({ requestId }) => requestId === awaitedId);
    if (made) {
      awaitedId = undefined;
      toast(outcomeOf(made, snapshots));
    }
  }, { signal: view.signal, everyMillis: POLL_MILLIS, onError: trouble.show });
  view.root.append(pageHeader({
    title: fullName(view.params), crumbs: [{ label: 'Volumes', href: '#/volumes' }], badge: state, subtitle, actions,
  }), trouble, notices, figures, card({ title: 'Snapshots', flush: true }, list));
}

function outcomeOf(made, snapshots) {
  const before = snapshots.find(({ number, cause }) => number === made.number - 1 && cause === 'before-restore');
  return made.cause !== 'restored' ? `Took snapshot ${made.number}.`
    : `Restored.${before ? ` Snapshot ${before.number} has what the volume held before.` : ''}`;
}

const usersOf = users => users.map(({ role, path, readOnly }, at) =>
  [at > 0 && ', ', `${role} at `, h('code', userText(path)), readOnly && ' (read-only)']);

const placeOf = ({ deployment, path, users, state, node, movingTo }) => [
  users?.length > 0 ? ['Shared by ', usersOf(users)] : h('code', userText(path)), ' of ',
  state === 'removed' ? deployment : h('a', { href: href(['deployments', deployment]) }, deployment),
  node && ` · on ${node}`, movingTo && ` · moving to ${movingTo}`,
];

const warningsOf = ({ state, node, problem, unsavedSinceMillis, protection }) => [
  state === 'waiting' && notice({ tone: 'bad', title: `${node} does not answer` },
    protection?.failover === 'ready' ? `Unless it returns, the instance goes on at ${protection.standby} by itself.`
      : 'The instance waits for it. A failover goes on from the newest snapshot, without what was written since.'),
  state === 'over-size' && notice({ tone: 'bad' }, 'The instance is stopped. Raise the size, or restore a smaller snapshot.'),
  problem && notice({ tone: 'bad' }, userText(sentence(problem))),
  unsavedSinceMillis && notice({ tone: 'warn' }, `Changes have waited for a snapshot since ${formatTime(unsavedSinceMillis)}.`),
];

const figuresOf = ({ usedBytes, sizeBytes, storedBytes, newest, pauseMillis, protection }) => stats(
  stat({
    label: 'Used', value: formatBytes(usedBytes), hint: `of ${formatBytes(sizeBytes)}`,
    tone: usedBytes >= NEARLY_FULL * sizeBytes && 'warn',
  }),
  stat({ label: 'Stored', value: formatBytes(storedBytes), hint: 'for all snapshots' }),
  stat({ label: 'Newest snapshot', value: newest && timeAgo(newest.atMillis), hint: newest && `number ${newest.number}` }),
  stat({ label: 'Last pause', value: formatDuration(pauseMillis), hint: 'for a snapshot' }),
  protection && stat({
    label: protection.durable ? 'Durable, failover' : 'Failover', value: protection.failover === 'ready' ? 'Automatic' : 'Manual',
    hint: { ready: `to ${protection.standby}`, unready: 'until another node can take it' }[protection.failover],
    tone: protection.failover === 'unready' && 'warn',
  }));

const snapshotTable = (view, actionsOf) => pagedTable(view, {
  label: 'Snapshots', key: ({ number }) => number,
  empty: emptyState({ title: 'No snapshots yet', text: 'One is taken every minute while the volume changes.' }),
  columns: [
    { title: 'Snapshot', cell: ({ number }) => h('strong', number) },
    {
      title: 'Cause', class: 'wide',
      cell: ({ cause, note }) => h('span', badge(...CAUSES[cause] ?? [cause]), ' ', userText(note)),
    },
    { title: 'Taken', class: 'nowrap', cell: ({ atMillis }) => formatTime(atMillis) },
    { title: 'Version', align: 'right', hideOnPhone: true, cell: ({ version }) => version ?? '–' },
    { title: 'Entries', align: 'right', hideOnPhone: true, cell: ({ entries }) => formatNumber(entries) },
    { title: 'Length', align: 'right', cell: ({ lengthBytes }) => formatBytes(lengthBytes) },
    { actions: true, cell: actionsOf },
  ],
});
