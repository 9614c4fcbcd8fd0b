/** What several views of deployments show alike. */
import { DEFAULT_PROJECT } from '../../access.js';
import { href } from '../../links.js';
import { badge, button, h, icon, notice, patch, sentence, userText } from '../../ui/index.js';

const SHOWN_DIGEST_CHARS = 12;
const CODE = { site: 'static site', war: 'WAR' };
const TONES = {
  Ready: 'ok', Succeeded: 'ok', Starting: 'info', Running: 'info', Pending: 'warn', Unhealthy: 'warn', Cycling: 'warn',
  Failed: 'bad', Unreachable: 'bad', Lost: 'bad', Done: 'ok',
};

export const deploymentHref = (name, query) => href(['deployments', name], query);

/** The keys of an entity role, or one of them. */
export const entitiesHref = (name, role, key) => deploymentHref(name, { tab: 'entities', role, key });

export const workflowsHref = (name, role) => href(['workflows', name], { name: role });

export const projectOf = deployment => deployment.project ?? DEFAULT_PROJECT;

export const instanceName = ({ role, index }) => `${role}/${index}`;

export const capitalized = word => word[0].toUpperCase() + word.slice(1);

/** For the state of an instance or a run. */
export const stateBadge = state => badge(state, TONES[state]);

export const shortDigest = digest => h('code', { title: digest, class: 'nowrap' }, digest.slice(0, SHOWN_DIGEST_CHARS));

export const imageName = ({ reference, digest }) =>
  h('span', { class: 'wrap' }, userText(reference), ' ', shortDigest(digest.replace('sha256:', '')));

export const isTroubled = instance => ['Cycling', 'Failed', 'Unhealthy', 'Unreachable'].includes(instance.state)
  || instance.state === 'Pending' && Boolean(instance.lastError);

export const readiness = ({ roles }) => ({
  ready: roles.reduce((sum, role) => sum + role.ready, 0), wanted: roles.reduce((sum, role) => sum + role.instances, 0),
});

/** What a role is for, and what it runs if that is no class of the role API. */
export const roleKind = ({ kind, runs }) => runs ? `${kind} · ${CODE[runs] ?? runs}` : kind;

/** The state of a deployment in one word. `troubles` are its own. */
export function deploymentBadge(deployment, instances, troubles, update) {
  const { ready, wanted } = readiness(deployment);
  if (deployment.removing) return badge('Removing', 'warn');
  if (deployment.stopped) return badge('Stopped');
  if (update?.stage === 'paused') return badge('Update paused', 'warn');
  if (update?.stage === 'reverting') return badge('Undoing an update', 'warn');
  if (update) return badge('Updating', 'info');
  if (instances.some(isTroubled)) return ready > 0 ? badge('Degraded', 'warn') : badge('Failing', 'bad');
  if (deployment.maintenance) return badge('In maintenance', 'warn');
  if (troubles.length > 0) return badge('Needs attention', 'warn');
  if (ready < wanted) return badge('Starting', 'info');
  return wanted > 0 ? badge('Running', 'ok') : badge('Idle');
}

/** A link to a role, or text if the address is a pattern. */
export function address(url) {
  if (!/^https?:\/\/[^*]+$/.test(url)) return h('span', { class: 'wrap' }, url);
  return h('a', { href: url, target: '_blank', rel: 'noopener noreferrer', class: 'role-address' },
    url.replace(/^http:\/\/|\/$/g, ''), icon('external'));
}

/** Says that live content is out of date. `element.show(error)` sets the cause, `element.show()` clears it. */
export function staleNotice() {
  const element = h('div', { role: 'status', class: 'live-slot' });
  element.show = error => patch(element,
    error && notice({ tone: 'warn', title: 'This may be out of date' }, `${sentence(error.message)} The page keeps trying.`));
  return element;
}

/** Says whether a feed is followed, with the button that changes it. The feed asks `element.paused`. */
export function pauseSwitch(onfollow) {
  const element = Object.assign(h('div', { class: 'row' }), { paused: false });
  const draw = () => element.replaceChildren(element.paused ? badge('Paused') : badge('Live', 'ok'),
    button(element.paused ? 'Follow' : 'Pause', { icon: element.paused ? 'play' : 'pause', onclick: toggle }));
  function toggle() {
    element.paused = !element.paused;
    draw();
    element.lastChild.focus();
    if (!element.paused) onfollow?.();
  }
  draw();
  return element;
}
