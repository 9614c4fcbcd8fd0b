// The descendants of a workflow, and its rounds.
import {
  badge, card, formatDuration, formatNumber, formatTime, h, pager, patch, table, timeAgo, userText,
} from '../../ui/index.js';
import { named, statusCell } from './parts.js';

const PAGE_CHILDREN = 25;

/** An element with `load()`. It is hidden while the workflow has no children. */
export function childrenCard(hub, id, view) {
  const pages = h('div');
  const list = table({
    label: 'Children', key: child => child.workflow.id, empty: 'None on this page',
    columns: [
      {
        title: 'Id',
        cell: ({ depth, workflow, earlierRound, moreChildren }) =>
          h('span', { class: ['workflow-child', depth > 0 && 'nested'], style: { '--depth': depth } },
            depth > 0 && h('span', { class: 'sr-only' }, `Level ${depth + 1}: `),
            h('a', { href: hub.href(workflow.id) }, userText(workflow.id)), earlierRound && [' ', badge('Earlier round')],
            moreChildren && [' ', badge('More children')]),
      },
      { title: 'Name', cell: child => named(child.workflow) },
      { title: 'Status', class: 'wide', cell: child => statusCell(child.workflow) },
      { title: 'Created', align: 'right', cell: child => timeAgo(child.workflow.createdMillis) },
      { title: 'Took', align: 'right', cell: ({ workflow: one }) => formatDuration(one.completedMillis - one.createdMillis) },
    ],
  });
  const element = h('div', { hidden: true },
    card({ title: 'Children', subtitle: 'Of all rounds, the newest first.', flush: true }, list, pages));
  element.load = async () => {
    const { children, nextMarker } =
      await hub.children({ id, marker: view.query.children, maxResults: PAGE_CHILDREN }, view.signal);
    list.update(children);
    patch(pages, pager(view, { next: nextMarker, param: 'children' }));
    element.hidden = children.length === 0 && !nextMarker && !view.query.children;
  };
  return element;
}

/** Nothing unless the workflow has continued as new. */
export function roundsCard({ rounds, roundMillis, completedMillis, historyEvents }) {
  if (!rounds) return null;
  const present = { label: 'Present', startMillis: roundMillis, endMillis: completedMillis, historyEvents };
  return card({ title: 'Rounds', subtitle: 'It has continued as new. The timeline has the present round.' }, table({
    label: 'Rounds', rows: [present, ...rounds.toReversed().map((round, index) => ({ ...round, label: `${index + 1} before` }))],
    columns: [
      { title: 'Round', cell: round => round.label },
      { title: 'Began', cell: round => formatTime(round.startMillis) },
      { title: 'Took', align: 'right', cell: round => formatDuration(Math.max(0, round.endMillis - round.startMillis)) },
      { title: 'Events', align: 'right', cell: round => formatNumber(round.historyEvents) },
    ],
  }));
}
