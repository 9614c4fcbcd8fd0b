/** The dialogs that change tokens and grants. */
import { identity, knownProjects, may, refreshAccess } from '../../access.js';
import { api, path } from '../../api.js';
import {
  button, confirmDestroy, copyField, dialog, field, formatTime, formDialog, h, notice, patch, toast,
} from '../../ui/index.js';
import { likelyProject, showWarnings, warningNotices } from '../projects/parts.js';

const DAY_SECONDS = 86_400;
const MAX_DAYS = 3660;
const ROLE_OPTIONS = [
  { value: 'reader', label: 'Reader: sees states, logs and bills' },
  { value: 'operator', label: 'Operator: also deploys, scales and uses data' },
  { value: 'owner', label: 'Owner: also deletes, grants, reads keys and secrets' },
];

export const scopeText = scope => scope === 'cloud' ? 'the cloud' : scope.replace('/', ' ');

/** The fields `role` and `scope`, with the scopes that the caller owns. */
function grantFields() {
  const scopes = [
    ...knownProjects().flatMap(project => [`project/${project.name}`, ...project.deployments.map(name => `deployment/${name}`),
      ...project.accounts.map(name => `account/${name}`), ...(project.databases ?? []).map(name => `database/${name}`),
    ].map(scope => ({ scope, project }))), { scope: 'cloud' },
  ].filter(({ scope }) => may('owner', scope));
  const warning = h('div', { role: 'status', class: 'form-problem' });
  const explain = () => {
    const { scope: chosen, project } = scopes.find(one => one.scope === scope.control.value) ?? {};
    patch(warning, role.control.value !== 'reader' && project?.sandbox === false && !/^(account|database)\//.test(chosen)
      && notice({ tone: 'warn' }, `The project ${project.name} has no sandbox. To deploy there amounts to owning the cloud.`));
  };
  const role = field({ label: 'Role', name: 'role', options: ROLE_OPTIONS, onchange: explain });
  const scope = field({
    label: 'Scope', name: 'scope', onchange: explain, required: true,
    options: scopes.map(one => ({ value: one.scope, label: scopeText(one.scope) })),
    value: likelyProject('owner') && `project/${likelyProject('owner')}`,
  });
  return [role, scope, warning];
}

export async function createToken() {
  const created = await formDialog({
    title: 'New token', submit: 'Create',
    fields: [
      field({ label: 'Name', name: 'name', required: true, autofocus: true, hint: 'Who or what uses it, such as ci or ada.' }),
      grantFields(),
      field({
        label: 'Valid for (days)', name: 'days', type: 'number', min: 0.01, max: MAX_DAYS, step: 'any', placeholder: '90',
        hint: identity().expiresAtMillis && 'No longer than your own token.',
      }),
    ],
    onsubmit({ name, role, scope, days }) {
      if (!/^\w/.test(name.trim())) throw new Error('The name must begin with a letter or a digit.');
      return api.put(path`/tokens/${name.trim()}`, { role, scope, seconds: days ? Math.round(days * DAY_SECONDS) : undefined });
    },
  });
  if (!created) return;
  const { token, secret, warnings } = created;
  const element = dialog({
    title: `The token ${token.name}`, actions: button('Done', { kind: 'primary', onclick: () => element.close() }),
    body: [
      h('p', 'Copy it now. The cloud keeps only its hash, so it is not shown again.'), copyField(secret, 'token'),
      h('p', { class: 'muted small' }, `It is valid until ${formatTime(token.expiresAtMillis)}.`), warningNotices(warnings),
    ],
  });
  await element.closed;
}

export async function revokeToken(name) {
  let madeByIt = [];
  await confirmDestroy({
    title: 'Revoke token?', names: [name], submit: 'Revoke',
    text: `${identity().principal === `token/${name}` ? 'You are signed in with it. ' : ''}It ends with its grants and sessions.`,
    async action() {
      ({ madeByIt } = await api.delete(path`/tokens/${name}`));
      toast(`Revoked ${name}.`);
    },
  });
  await showWarnings(`Revoked ${name}`, madeByIt.length === 0 ? []
    : [`The tokens that it has made stay valid: ${madeByIt.join(', ')}. Revoke them too if it was in wrong hands.`]);
}

/** The token may be another team's, which the caller cannot list. So its name is typed. */
export async function addGrant(tokenName) {
  const granted = await formDialog({
    title: 'Grant a role', submit: 'Grant',
    fields: [
      field({ label: 'Name of the token', name: 'name', required: true, value: tokenName }), grantFields(),
      h('p', { class: 'muted small' }, 'It replaces the role that the token has in this scope.'),
    ],
    onsubmit: ({ name, role, scope }) =>
      api.post('/grants', { principal: `token/${name.trim().replace(/^token\//, '')}`, role, scope }),
  });
  if (!granted) return;
  const { principal, role, scope } = granted.grant;
  toast(`${principal} is now ${role} of ${scopeText(scope)}.`);
  await showWarnings(`Granted to ${principal}`, granted.warnings);
  await refreshAccess();
}

export const removeGrant = async ({ principal, role, scope }) => await confirmDestroy({
  title: 'Take this role away?', names: [`${principal}: ${role} of ${scopeText(scope)}`], submit: 'Take away',
  recovery: principal === identity().principal ? 'It is your own. Only another owner can grant it again.'
    : 'You can grant it again.',
  action: () => api.delete('/grants', { query: { principal, scope } }),
}) && refreshAccess();
