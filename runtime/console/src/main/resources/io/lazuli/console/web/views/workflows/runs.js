// The workflows of one hub, by status.
import { may } from '../../access.js';
import { hrefWith, navigate } from '../../links.js';
import { poll } from '../../live.js';
import { detached } from '../../ui/detached.js';
import {
  badge, button, card, emptyState, filterField, formatDuration, formatNumber, h, notice, pageHeader, pager, patch, plural,
  table, tabs, timeAgo, troubleBox, userText,
} from '../../ui/index.js';
import { deleteHub, purgeFinished, setRetention, startWorkflow } from './dialogs.js';
import { STATUSES, hubsCrumb, named, statusBadge, unservedText } from './parts.js';
import { Hub } from './service.js';

const PAGE_RUNS = 50;
const POLL_MILLIS = 3000;
const MAX_UNSERVED = 10;

export async function showRuns(view) {
  const hub = new Hub(view.params.account, view.params.hub);
  const [summary, sections, empty, pages] = [h('span'), h('div'), h('div'), h('div')];
  const notices = h('div', { class: 'stack workflow-part' });
  const trouble = troubleBox();
  const list = table({ label: 'Workflows', key: run => run.id, empty, columns: columns(hub) });
  let known;

  async function load() {
    const { status, prefix, name, marker } = view.query;
    const [described, { workflows, nextMarker }] = await Promise.all(
      [hub.describe(view.signal), hub.list({ status, prefix, name, marker, maxResults: PAGE_RUNS }, view.signal)]);
    known = described;
    list.update(workflows);
    patch(summary, known.workers !== undefined && `${plural(known.workers, 'worker')}. `,
      `Finished workflows are kept for ${formatDuration(known.retentionSeconds * 1000)}.`);
    patch(notices, problems(known, () => hub.resume().then(refresh)));
    patch(sections, statusTabs(known.counts, status));
    patch(empty, emptyState(nextMarker ? { icon: 'search', title: 'None on this page' }
      : status || prefix || name || marker ? { icon: 'search', title: 'No workflow matches' }
        : { icon: 'workflow', title: 'No workflows yet', text: 'Programs start them, and so can you.' }));
    patch(pages, pager(view, { next: nextMarker }));
    patch(trouble);
  }

  const refresh = await poll(load, { signal: view.signal, everyMillis: POLL_MILLIS, onError: trouble.show });
  const filter = (label, parameter) => filterField({
    label, value: view.query[parameter],
    onchange(text) {
      view.replaceQuery({ [parameter]: text, marker: null });
      refresh();
    },
  });
  const actions = [
    button('Retention', { icon: 'clock', onclick: detached(() => setRetention(hub, known.retentionSeconds).then(refresh)) }),
    button('Purge', { icon: 'filter', onclick: detached(() => purgeFinished(hub, view.query.status).then(refresh)) }),
    may('owner', `account/${hub.account}`) && button('Delete hub', {
      icon: 'trash', onclick: detached(async () => await deleteHub(hub) && navigate(hubsCrumb(hub.account).href)),
    }),
    button('Start workflow', { icon: 'play', kind: 'primary', onclick: detached(() => startWorkflow(hub, view.query.name)) }),
  ];
  view.root.append(pageHeader({ title: hub.name, subtitle: summary, crumbs: [hubsCrumb(hub.account)], actions }),
    trouble, notices, sections,
    h('div', { class: 'toolbar' }, filter('Id begins with', 'prefix'), filter('Name is', 'name')), card({}, list), pages);
}

const columns = hub => [
  { title: 'Id', cell: ({ id }) => h('a', { href: hub.href(id) }, userText(id)) },
  { title: 'Name', cell: named },
  {
    title: 'Status', class: 'wide',
    cell: ({ status, unserved, problem }) => [
      h('span', { class: 'row' }, statusBadge(status), unserved && badge('No worker serves this name', 'warn')),
      problem && h('div', { class: 'truncate small muted', title: problem }, userText(problem))],
  },
  { title: 'Created', align: 'right', cell: run => timeAgo(run.createdMillis) },
  { title: 'Took', align: 'right', cell: run => formatDuration(run.completedMillis - run.createdMillis) },
];

/** A status that no workflow has gets no tab, unless it is the chosen one. */
function statusTabs(counts, chosen = '') {
  const tab = (id, label, count) => ({ id, label, count: formatNumber(count), href: hrefWith({ status: id, marker: null }) });
  return tabs([tab('', 'All', Object.values(counts).reduce((sum, count) => sum + count, 0)),
    ...STATUSES.filter(status => counts[status] || status === chosen).map(status => tab(status, status, counts[status] ?? 0))],
  chosen, 'Status');
}

const problems = ({ paused, unserved }, resume) => [
  paused && notice({ tone: 'warn', title: 'This hub is paused', actions: button('Resume hub', { small: true, onclick: resume }) },
    'A restore has brought it back. It hands out no work and fires no timers. Steps that ran after the backup will run again.'),
  unserved.length > 0 && notice({ tone: 'warn' }, unserved.slice(0, MAX_UNSERVED).map(name => h('div', unservedText(name))),
    unserved.length > MAX_UNSERVED && `And ${formatNumber(unserved.length - MAX_UNSERVED)} more names.`),
];
