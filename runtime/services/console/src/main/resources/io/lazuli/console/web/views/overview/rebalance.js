/** The button that has the instances evened out over the nodes. */
import { api } from '../../api.js';
import { button, formDialog, h, toast } from '../../ui/index.js';

function outcome({ state, detail, staying }) {
  if (state === 'moving') return `Rebalancing: ${detail}.`;
  if (state === 'waiting') return `Rebalancing waits: ${detail}.`;
  return staying.length === 0 ? 'The instances are even already.'
    : `Nothing moves. ${staying[0].role} stays uneven: ${staying[0].reason}.`;
}

export const rebalanceButton = () => button('Rebalance', {
  small: true,
  onclick: () => formDialog({
    title: 'Even out the instances?', submit: 'Rebalance',
    fields: [h('p', { class: 'wrap' }, 'Instances move to nodes that run fewer, one at a time. Web and entity instances start ',
      'on the new node first; others stop first. The events tell each move.')],
    onsubmit: async () => toast(outcome(await api.post('/rebalance', {})), { tone: 'info' }),
  }),
});
