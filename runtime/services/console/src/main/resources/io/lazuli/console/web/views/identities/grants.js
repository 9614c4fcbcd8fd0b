/** The roles of one user or group. Only owners may list grants. */
import { badge, button, card, emptyState, table } from '../../ui/index.js';
import { addGrant, removeGrant, scopeText } from '../tokens/dialogs.js';
import { directory, mayChange, trashButton } from './parts.js';

/** Gives `{ cards, read(principal) }`. There is no card for a caller who may not see it. */
export function grantsCard(view, live) {
  let shown;
  const list = table({
    label: 'Roles', key: ({ scope, role }) => `${scope} ${role}`,
    empty: emptyState({ icon: 'key', title: 'No roles are granted directly' }),
    columns: [
      { title: 'Role', cell: ({ role }) => badge(role, 'info') },
      { title: 'Scope', cell: ({ scope }) => scopeText(scope) },
      {
        actions: true,
        cell: grant => trashButton(`Take away ${grant.role} of ${scopeText(grant.scope)}`, live.doing(() => removeGrant(grant))),
      },
    ],
  });
  const actions = button('Grant a role', { icon: 'plus', onclick: live.doing(() => addGrant(shown)) });
  return {
    cards: mayChange() ? [card({ title: 'Roles', flush: true, actions }, list)] : [],
    async read(principal) {
      shown = principal;
      if (mayChange()) list.update((await directory.get('/grants', { signal: view.signal, query: { principal } })).grants);
    },
  };
}
