/** The tokens and the grants in the scopes that the caller owns. */
import { api } from '../../api.js';
import { href } from '../../links.js';
import { poll } from '../../live.js';
import { detached } from '../../ui/detached.js';
import { badge, button, card, emptyState, h, pageHeader, patch, timeAgo, troubleBox, userText } from '../../ui/index.js';
import { pagedTable } from '../../ui/paged-table.js';
import { addGrant, createToken, removeGrant, revokeToken, scopeText } from './dialogs.js';

const POLL_MILLIS = 10_000;
const ENDS_SOON_MILLIS = 7 * 86_400_000;

export const routes = { '/tokens': showTokens };

export const search = async (text, signal) => (await api.get('/tokens', { signal })).tokens
  .filter(({ name }) => name.toLowerCase().includes(text.toLowerCase()))
  .map(({ name, scope }) => ({ title: name, detail: `Token of ${scopeText(scope)}`, href: href(['tokens']) }));

async function showTokens(view) {
  const trouble = troubleBox();
  const doing = action => detached(() => action().then(refresh));
  const create = kind => button('New token', { icon: 'plus', kind, onclick: doing(createToken) });
  const tokens = pagedTable(view, {
    label: 'Tokens', key: ({ name }) => name,
    empty: emptyState({
      icon: 'key', title: 'No tokens yet', action: create(),
      text: 'Give each pipeline a token of its own, with no more rights than it needs.',
    }),
    columns: [
      { title: 'Name', cell: ({ name }) => h('strong', userText(name)) },
      { title: 'Ends', class: 'nowrap', cell: end },
      { title: 'Made in', cell: ({ scope }) => scopeText(scope) },
      { title: 'Made by', cell: ({ createdBy }) => userText(createdBy) },
      {
        actions: true,
        cell: ({ name, state }) => [
          state === 'active' && button('Grant', {
            small: true, kind: 'quiet', 'aria-label': `Grant to ${name}`, onclick: doing(() => addGrant(name)),
          }),
          button('Revoke', { small: true, 'aria-label': `Revoke ${name}`, onclick: doing(() => revokeToken(name)) }),
        ],
      },
    ],
  });
  const grants = pagedTable(view, {
    label: 'Grants', param: 'grants', key: ({ principal, scope, role }) => `${principal} ${scope} ${role}`,
    empty: emptyState({ icon: 'user', title: 'No grants yet' }),
    columns: [
      { title: 'Who', cell: ({ principal }) => userText(principal) },
      { title: 'Role', cell: ({ role }) => badge(role, role.endsWith('reader') ? 'neutral' : 'info') },
      { title: 'Scope', cell: ({ scope }) => scopeText(scope) },
      { title: 'Granted', cell: ({ grantedBy, grantedAtMillis }) => [timeAgo(grantedAtMillis), ` by ${grantedBy}`] },
      {
        actions: true,
        cell: grant => button(`Take away ${grant.role} of ${scopeText(grant.scope)} from ${grant.principal}`, {
          icon: 'trash', iconOnly: true, kind: 'quiet', small: true, onclick: doing(() => removeGrant(grant)),
        }),
      },
    ],
  });

  const refresh = await poll(async () => {
    const [made, given] = await Promise.all(['/tokens', '/grants'].map(list => api.get(list, { signal: view.signal })));
    tokens.update(made.tokens);
    grants.update(given.grants);
    patch(trouble);
  }, { signal: view.signal, everyMillis: POLL_MILLIS, onError: trouble.show });
  view.root.append(
    pageHeader({ title: 'Tokens', subtitle: 'Who may use the API, this console and the data.', actions: create('primary') }),
    trouble, card({ flush: true }, tokens),
    card({ title: 'Grants', flush: true, actions: button('Grant a role', { icon: 'plus', onclick: doing(addGrant) }) }, grants));
}

const end = ({ state, expiresAtMillis }) => state === 'expired' ? [badge('Expired', 'bad'), ' ', timeAgo(expiresAtMillis)]
  : h('span', { class: expiresAtMillis - Date.now() < ENDS_SOON_MILLIS && 'tone-warn' }, timeAgo(expiresAtMillis));
