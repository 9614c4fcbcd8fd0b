// The workflows of one hub, by status and filters.
import { hrefWith } from '../../links.js';
import { detached } from '../../ui/detached.js';
import {
  button, card, emptyState, formatDuration, formatNumber, h, pager, patch, sentence, table, tabs, timeAgo,
} from '../../ui/index.js';
import { actOnAll } from './bulk.js';
import { purgeFinished, startWorkflow } from './dialogs.js';
import { filledPage, filterBar, filterOf, isFiltered } from './filters.js';
import { FINISHED, STATUSES, named, statusCell, total, workflowLink } from './parts.js';

const PAGE_RUNS = 50;

/** A section of `showHub`. */
export function runsSection(hub, view, refresh) {
  const [statuses, empty, pages] = [h('div', { class: 'workflow-statuses' }), h('div'), h('div')];
  const list = table({ label: 'Workflows', key: run => run.id, empty, columns: columns(hub) });
  const many = h('div', { class: 'row workflow-part' });
  return {
    actions: [
      button('Purge', { icon: 'filter', onclick: detached(() => purgeFinished(hub, view.query.status).then(refresh)) }),
      button('Start workflow', { icon: 'play', kind: 'primary', onclick: detached(() => startWorkflow(hub, view.query.name)) }),
    ],
    parts: [statuses, filterBar(view, refresh), many, card({}, list), pages],
    search() {
      const filter = filterOf(view.query);
      return filledPage('workflows', view.query.marker,
        marker => hub.list({ ...filter, marker, maxResults: PAGE_RUNS }, view.signal));
    },
    update({ workflows, nextMarker, problem }, { counts }) {
      const { status, marker } = view.query;
      list.update(workflows);
      patch(statuses, statusTabs(counts, status));
      patch(many, workflows.length > 0 && bulkButtons(counts, status, action => actOnAll(hub, action, view).then(refresh)));
      patch(empty, emptyState(problem ? { icon: 'search', title: sentence(problem) }
        : nextMarker ? { icon: 'search', title: 'None on this page' }
        : status || marker || isFiltered(view.query) ? { icon: 'search', title: 'No workflow matches' }
          : { icon: 'workflow', title: 'No workflows yet', text: 'Programs start them, and so can you.' }));
      patch(pages, pager(view, { next: nextMarker }));
    },
  };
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
  { title: 'Id', cell: ({ id }) => workflowLink(hub, id) },
  { title: 'Name', cell: named },
  { title: 'Status', class: 'wide', cell: statusCell },
  { title: 'Created', align: 'right', cell: run => timeAgo(run.createdMillis) },
  { title: 'Took', align: 'right', cell: run => formatDuration(run.completedMillis - run.createdMillis) },
];

/** A status that no workflow has gets no tab, unless it is the chosen one. */
function statusTabs(counts, chosen = '') {
  const tab = (id, label, count) => ({ id, label, count: formatNumber(count), href: hrefWith({ status: id, marker: null }) });
  return tabs([tab('', 'All', total(counts)),
    ...STATUSES.filter(status => counts[status] || status === chosen).map(status => tab(status, status, counts[status] ?? 0))],
  chosen, 'Status');
}
