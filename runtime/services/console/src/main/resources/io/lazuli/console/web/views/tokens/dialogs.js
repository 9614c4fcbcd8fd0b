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
  { value: 'runner', label: 'Runner: only runs saved reports' },
];
const RUNNER = { kinds: ['cloud', 'project', 'database'] };
/** The roles that a token cannot have: the kinds of their scopes, and what they can be narrowed to within an account. */
const OTHER_ROLES = Object.fromEntries([
  ['container', 'blob-data-reader', 'blob-data-contributor', 'blob-data-owner'], ['', 'blob-delegator'],
  ['queue', 'queue-data-reader', 'queue-data-message-sender', 'queue-data-message-processor', 'queue-data-contributor'],
  ['', 'queue-delegator'], ['table', 'table-data-reader', 'table-data-contributor'],
  ['hub', 'workflow-data-reader', 'workflow-worker', 'workflow-data-contributor'],
].flatMap(([child, ...roles]) => roles.map(role => [role, { kinds: ['account'], child }]))
  .concat([['data-granter', { kinds: ['project', 'account'] }], ['directory-reader', { kinds: ['cloud'] }]]));

export const scopeText = scope => scope === 'cloud' ? 'the cloud'
  : scope.replace(/^(account\/.+?)\/(.+)/, '$1, $2').replaceAll('/', ' ');

/** The fields `role` and `scope`, with the scopes that the caller owns. With further roles, also `child`. */
function grantFields(otherRoles = []) {
  const scopes = [
    ...knownProjects().flatMap(project => [`project/${project.name}`, ...project.deployments.map(name => `deployment/${name}`),
      ...project.accounts.map(name => `account/${name}`), ...(project.databases ?? []).map(name => `database/${name}`),
    ].map(scope => ({ scope, project }))), { scope: 'cloud' },
  ].filter(({ scope }) => may('owner', scope));
  const warning = h('div', { role: 'status', class: 'form-problem' });
  const explain = () => {
    const { scope: chosen, project } = scopes.find(one => one.scope === scope.control.value) ?? {};
    patch(warning, ['operator', 'owner'].includes(role.control.value) && project?.sandbox === false
      && !/^(account|database)\//.test(chosen)
      && notice({ tone: 'warn' }, `The project ${project.name} has no sandbox. To deploy there amounts to owning the cloud.`));
  };
  const child = h('div', { hidden: true });
  const fitToRole = () => {
    const { kinds, child: kind } = role.control.value === 'runner' ? RUNNER : OTHER_ROLES[role.control.value] ?? {};
    const options = [...scope.control.options];
    for (const option of options) option.disabled = option.hidden = Boolean(kinds && !kinds.includes(option.value.split('/')[0]));
    if (scope.control.selectedOptions[0]?.disabled ?? true) scope.control.value = options.find(one => !one.disabled)?.value ?? '';
    child.hidden = !kind;
    if (child.dataset.kind !== kind) {
      child.replaceChildren(kind ? field({ label: `Only this ${kind}`, name: 'child', hint: 'Empty for all.' }) : '');
    }
    child.dataset.kind = kind;
    explain();
  };
  const role = field({ label: 'Role', name: 'role', options: [...ROLE_OPTIONS, ...otherRoles], onchange: fitToRole });
  const scope = field({
    label: 'Scope', name: 'scope', onchange: explain, required: true,
    options: scopes.map(one => ({ value: one.scope, label: scopeText(one.scope) })),
    value: likelyProject('owner') && `project/${likelyProject('owner')}`,
  });
  return [role, scope, child, warning];
}

export async function createToken() {
  const created = await formDialog({
    title: 'New token', submit: 'Create',
    fields: [
      field({ label: 'Name', name: 'name', required: true, autofocus: true, hint: 'Who or what uses it, such as ci or ada.' }),
      grantFields(),
      field({
        label: 'Valid for (days)', name: 'days', type: 'number', min: 0.01, max: MAX_DAYS, step: 'any', placeholder: '90',
        hint: identity().profile ? '90 at most.' : identity().expiresAtMillis && 'No longer than your own token.',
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

/** The caller may be unable to list the principal, so it is typed. A name without a kind is a token's. */
export async function addGrant(who) {
  const granted = await formDialog({
    title: 'Grant a role', submit: 'Grant',
    fields: [
      field({
        label: 'Who', name: 'name', required: true, value: who,
        hint: 'user/NAME, group/NAME, client/NAME, deployment/NAME, or the name of a token.',
      }),
      grantFields(Object.keys(OTHER_ROLES)),
      h('p', { class: 'muted small' }, 'Runner, reader, operator and owner replace each other in a scope. Other roles add up.'),
    ],
    onsubmit: ({ name, role, scope, child }) => api.post('/grants', {
      principal: name.includes('/') ? name.trim() : `token/${name.trim()}`, role,
      scope: child?.trim() ? `${scope}/${OTHER_ROLES[role].child}/${child.trim()}` : scope,
    }),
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
  action: () => api.delete('/grants', { query: { principal, scope, role } }),
}) && refreshAccess();
