/** What is around every view: the menu, the switch of projects, the search, the state of the cloud. */
import { chooseProject, chosenProject, identity, mayInCloud, projectNames } from '../access.js';
import { pageOf, pages } from '../areas.js';
import { here } from '../links.js';
import { subscribe } from '../live.js';
import { button } from '../ui/button.js';
import { h, patch, userText } from '../ui/dom.js';
import { formatRelative, formatTime, plural } from '../ui/format.js';
import { icon } from '../ui/icons.js';
import { badge, segmented } from '../ui/layout.js';
import { lostNodeBanner } from './lost-node.js';
import { searchField } from './search.js';
import { logo } from './sign-in.js';

const THEMES = [['', 'screen', 'Theme of the system'], ['light', 'sun', 'Light theme'], ['dark', 'moon', 'Dark theme']];

/** Gives the frame's `element` and the `outlet` in it for the views. */
export function frame({ signIn, signOut }) {
  const outlet = h('main', { tabindex: -1 });
  const state = h('a', { class: 'cloud-state', href: '#/' });
  const menuButton = button('Menu', {
    icon: 'menu', iconOnly: true, kind: 'quiet', class: 'menu-button', 'aria-expanded': false, onclick: () => showMenu(true),
  });
  const sidebar = h('aside', { class: 'sidebar', 'aria-label': 'Sidebar' },
    button('Skip to the content', { class: 'skip', onclick: () => outlet.focus() }),
    h('a', { class: 'brand', href: '#/' }, logo()), menu(),
    h('div', { class: 'sidebar-foot' }, following(h('div', { class: 'whoami' }), whoami), themeSwitch(),
      following(h('div'), () => identity().by === 'session' ? button('Sign out', { kind: 'quiet', small: true, onclick: signOut })
        : button('Sign in', { kind: 'quiet', small: true, onclick: signIn }))));
  const workspace = h('div', { class: 'workspace' },
    h('header', { class: 'topbar' }, menuButton, following(h('div', { class: 'project-switch' }), projectSwitch),
      searchField(), state),
    lostNodeBanner(() => patch(state, badge('No connection', 'bad'))), outlet);
  const element = h('div', { class: 'frame' }, sidebar, workspace);

  function showMenu(open) {
    if (open === workspace.inert) return;
    element.classList.toggle('menu-open', open);
    menuButton.setAttribute('aria-expanded', open);
    workspace.inert = open;
    (open ? sidebar.querySelector('[aria-current]') ?? sidebar.querySelector('a') : menuButton).focus();
  }

  element.addEventListener('click', event => (event.target === element || event.target.closest('.sidebar a')) && showMenu(false));
  element.addEventListener('keydown', event => event.key === 'Escape' && showMenu(false));
  addEventListener('lazuli:navigate', () => showMenu(false));
  addEventListener('resize', () => menuButton.offsetParent || showMenu(false));
  subscribe('status', status => patch(state, h('span', { class: 'truncate' }, status.cloud), healthBadge(status)));
  return { element, outlet };
}

/** Keeps `content()` in the element while grants and projects change. */
function following(element, content) {
  addEventListener('lazuli:access', () => patch(element, content()));
  return patch(element, content());
}

function menu() {
  const element = following(h('nav', { class: 'menu', 'aria-label': 'Main' }), () => pages().map((page, i, all) => [
    page.group !== all[i - 1]?.group && h('div', { class: 'menu-group' }, page.group),
    h('a', { href: `#${page.path}`, 'aria-current': pageOf(here().path) === page ? 'page' : null }, icon(page.icon), page.title),
  ]));
  addEventListener('lazuli:navigate', ({ detail }) => element.querySelectorAll('a').forEach(link => {
    link.ariaCurrent = link.hash === `#${pageOf(detail.path)?.path}` ? 'page' : null;
  }));
  return element;
}

/** A cloud that has only `default` shows none. */
function projectSwitch() {
  const [names, chosen] = [projectNames(), chosenProject()];
  if (identity().project) return h('span', { class: 'truncate', title: 'Your project' }, icon('project'), chosen);
  return (names.length > 1 || Boolean(chosen)) && h('select', {
    'aria-label': 'Project shown', 'data-chosen': chosen, value: chosen, onchange: event => switchTo(event.target.value),
  }, h('option', { value: '' }, 'All projects'), names.map(name => h('option', { value: name }, name)));
}

/** What the view shows, and the place in its list, belong to the project before. */
function switchTo(name) {
  const page = pageOf(here().path);
  if (page && page.path !== '/manual' && location.hash !== `#${page.path}`) history.pushState(null, '', `#${page.path}`);
  chooseProject(name);
}

function whoami() {
  const { principal, grants, expiresAtMillis, profile } = identity();
  const roles = grants.map(({ role, scope }) => `${role} of ${scope === 'cloud' ? 'the cloud' : scope.split('/').at(-1)}`);
  const title = [profile && principal, ...roles,
    expiresAtMillis && `Ends ${formatRelative(expiresAtMillis)}, at ${formatTime(expiresAtMillis)}`];
  return [icon('user'), h('div', { title: title.filter(Boolean).join('\n') },
    h('strong', { class: 'truncate' }, userText(profile?.displayName || principal.replace(/^(token|user)\//, ''))),
    h('span', { class: 'truncate muted small' }, roles.join(', ') || 'no grant'))];
}

function healthBadge({ ready, problems, nodes, groups }) {
  if (!mayInCloud('reader')) return ready ? badge('Ready', 'ok') : badge('Not ready', 'warn');
  const up = nodes.filter(node => node.state === 'up').length;
  const tone = groups.every(group => group.leader) ? 'warn' : 'bad';
  if (up < nodes.length) return badge(`${up} of ${plural(nodes.length, 'node')} up`, tone);
  if (!ready) return badge('Not ready', tone);
  return problems.length > 0 ? badge(plural(problems.length, 'problem'), 'warn')
    : badge(`${plural(nodes.length, 'node')} up`, 'ok');
}

function themeSwitch() {
  const options = THEMES.map(([value, picture, name]) =>
    ({ value, label: h('span', { title: name }, icon(picture), h('span', { class: 'sr-only' }, name)) }));
  return segmented('Theme', options, document.documentElement.dataset.theme ?? '', theme => {
    document.documentElement.dataset.theme = theme;
    dispatchEvent(new Event('lazuli:theme'));
    try {
      localStorage.setItem('lazuli-theme', theme);
    } catch {
      // The browser keeps nothing for this site: the choice lasts as long as the page.
    }
  });
}
