// The workflows of one hub, by status and filters, and its workers.
import { may } from '../../access.js';
import { hrefWith, navigate } from '../../links.js';
import { poll } from '../../live.js';
import { detached } from '../../ui/detached.js';
import {
  button, card, emptyState, formatDuration, formatNumber, h, notice, pageHeader, pager, patch, plural, sentence, table, tabs,
  timeAgo, troubleBox, userText,
} from '../../ui/index.js';
import { actOnAll } from './bulk.js';
import { deleteHub, purgeFinished, setForSdks, setRetention, startWorkflow } from './dialogs.js';
import { filterBar, filterOf, isFiltered } from './filters.js';
import { FINISHED, STATUSES, hubsCrumb, named, settingsText, statusCell, unservedText } from './parts.js';
import { Hub } from './service.js';
import { workersCard } from './workers.js';

const PAGE_RUNS = 50;
const POLL_MILLIS = 3000;
const MAX_UNSERVED = 10;
/** A search may answer with empty pages. So many of them are passed over. */
const MAX_EMPTY_PAGES = 5;

export async function showRuns(view) {
  const hub = new Hub(view.params.account, view.params.hub);
  const [summary, sections, empty, pages] = [h('span'), h('div'), h('div'), h('div')];
  const notices = h('div', { class: 'stack workflow-part' });
  const trouble = troubleBox();
  const list = table({ label: 'Workflows', key: run => run.id, empty, columns: columns(hub) });
  const workers = workersCard(hub);
  const many = h('div', { class: 'row workflow-part' });
  let known;

  async function load() {
    const { status, marker } = view.query;
    const [described, { workflows, nextMarker, problem }] = await Promise.all([hub.describe(view.signal), search(hub, view)]);
    known = described;
    list.update(workflows);
    patch(summary, known.workers !== undefined && `${plural(known.workers, 'worker')}. `,
      `Finished workflows are kept for ${formatDuration(known.retentionSeconds * 1000)}. `, settingsText(known));
    patch(notices, problems(known, () => hub.resume().then(refresh)));
    patch(sections, statusTabs(known.counts, status));
    patch(many, workflows.length > 0 && bulkButtons(known.counts, status, action => actOnAll(hub, action, view).then(refresh)));
    patch(empty, emptyState(problem ? { icon: 'search', title: sentence(problem) }
      : nextMarker ? { icon: 'search', title: 'None on this page' }
      : status || marker || isFiltered(view.query) ? { icon: 'search', title: 'No workflow matches' }
        : { icon: 'workflow', title: 'No workflows yet', text: 'Programs start them, and so can you.' }));
    patch(pages, pager(view, { next: nextMarker }));
    patch(trouble);
  }

  const refresh = await poll(load, { signal: view.signal, everyMillis: POLL_MILLIS, onError: trouble.show });
  // The list does not wait for the workers, which need the hub's actor.
  poll(() => workers.load(view.signal).catch(error => view.signal.aborted || trouble.show(error)),
    { signal: view.signal, everyMillis: POLL_MILLIS });
  const actions = [
    button('Retention', { icon: 'clock', onclick: detached(() => setRetention(hub, known.retentionSeconds).then(refresh)) }),
    button('Settings', { icon: 'settings', onclick: detached(() => setForSdks(hub, known).then(refresh)) }),
    button('Purge', { icon: 'filter', onclick: detached(() => purgeFinished(hub, view.query.status).then(refresh)) }),
    may('owner', `account/${hub.account}`) && button('Delete hub', {
      icon: 'trash', onclick: detached(async () => await deleteHub(hub) && navigate(hubsCrumb(hub.account).href)),
    }),
    button('Start workflow', { icon: 'play', kind: 'primary', onclick: detached(() => startWorkflow(hub, view.query.name)) }),
  ];
  view.root.append(pageHeader({ title: hub.name, subtitle: summary, crumbs: [hubsCrumb(hub.account)], actions }),
    trouble, notices, sections, filterBar(view, refresh), many, card({}, list), pages, workers);
}

/** A filter that is half typed is no trouble, so its `problem` comes as an empty page. */
async function search(hub, { query, signal }) {
  const filter = filterOf(query);
  let page = { workflows: [], nextMarker: query.marker };
  try {
    for (let read = 0; read === 0 || read <= MAX_EMPTY_PAGES && page.workflows.length === 0 && page.nextMarker; read++) {
      page = await hub.list({ ...filter, marker: page.nextMarker, maxResults: PAGE_RUNS }, signal);
    }
    return page;
  } catch (error) {
    if (error.status !== 400) throw error;
    return { workflows: [], problem: error.message };
  }
}

/** Only the actions that can apply to the chosen status. */
function bulkButtons(counts, chosen, act) {
  const present = chosen ? [chosen] : Object.keys(counts);
  const open = present.some(status => !FINISHED.includes(status));
  const action = (label, icon) => button(`${label} all`, { icon, small: true, onclick: () => act(label.toLowerCase()) });
  return (open || present.includes('Failed')) && [h('span', { class: 'muted small' }, 'On all that match:'),
    open && [action('Signal', 'signal'), action('Terminate', 'stop')], present.includes('Failed') && action('Rewind', 'undo')];
}

const columns = hub => [
  { title: 'Id', cell: ({ id }) => h('a', { href: hub.href(id) }, userText(id)) },
  { title: 'Name', cell: named },
  { title: 'Status', class: 'wide', cell: statusCell },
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
