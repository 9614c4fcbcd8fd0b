/** The roles of a deployment that take the changes of blobs, with their backlogs. */
import { card, formatNumber, h, sentence, table, userText } from '../../ui/index.js';

/** It is hidden while no role has the key. */
export function blobsCard(live) {
  const sources = table({
    label: 'Blob sources', key: ({ name }) => name,
    columns: [
      { title: 'Role', class: 'nowrap', cell: ({ name }) => name },
      {
        title: 'Blobs', class: 'wrap',
        cell: ({ blobs: { source, problem } }) =>
          h('div', userText(source), problem && h('div', { class: 'muted small wrap' }, sentence(problem))),
      },
      { title: 'Containers', align: 'right', cell: ({ blobs: { containers } }) => containers === 0 ? 'None yet' : containers ?? '–' },
      { title: 'Backlog', align: 'right', class: 'nowrap', cell: ({ blobs }) => backlogOf(blobs) },
      { title: 'Queue', class: 'wrap', cell: ({ blobs }) => blobs.queue },
    ],
  });
  const element = card({ title: 'Blob sources', flush: true }, sources);
  live.watch(() => {
    const roles = live.deployment.roles.filter(role => role.blobs);
    element.hidden = roles.length === 0;
    sources.update(roles);
  });
  return element;
}

const backlogOf = ({ backlog, unread }) => backlog === undefined ? '–' : `${unread ? 'at least ' : ''}${formatNumber(backlog)}`;
