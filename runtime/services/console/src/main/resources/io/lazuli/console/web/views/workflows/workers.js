// The workers that are connected to a hub.
import { badge, card, emptyState, formatNumber, h, patch, table, timeAgo, userText } from '../../ui/index.js';
import { named } from './parts.js';

const MAX_SHOWN = 100;
const STATES = {
  active: ['Active', 'ok'], draining: ['Draining', 'neutral'], silent: ['Its node is late', 'warn'],
  isolated: ['Runs one step alone', 'warn'],
};

/** An element with `load(signal)`. It is hidden while not all nodes can list workers. */
export function workersCard(hub) {
  const more = h('span');
  const list = table({
    label: 'Workers', empty: emptyState({ icon: 'node', title: 'No worker is connected' }),
    columns: [
      { title: 'Worker', cell: ({ label, code }) => named({ name: label, version: code }) },
      { title: 'State', cell: ({ state }) => badge(...STATES[state] ?? [state]) },
      {
        title: 'Serves', class: 'wrap',
        cell: ({ names, nameCount }) => nameCount === 0 ? 'All names'
          : [userText(names.join(', ')), nameCount > names.length && ` and ${formatNumber(nameCount - names.length)} more`],
      },
      { title: 'Episodes', align: 'right', cell: worker => formatNumber(worker.episodes) },
      { title: 'Steps', align: 'right', cell: worker => formatNumber(worker.steps) },
      { title: 'Since', align: 'right', cell: worker => timeAgo(worker.sinceMillis) },
    ],
  });
  const element = h('div', { hidden: true }, card({ title: 'Workers', subtitle: more }, list));
  let tooOld = false;
  element.load = async signal => {
    if (tooOld) return;
    try {
      const { workers } = await hub.workers(signal);
      list.update(workers.slice(0, MAX_SHOWN));
      patch(more, workers.length > MAX_SHOWN && `The first ${MAX_SHOWN} of ${formatNumber(workers.length)}.`);
      element.hidden = false;
    } catch (error) {
      if (error.code !== 'NodesTooOld') throw error;
      tooOld = true;
    }
  };
  return element;
}
