/** What is around every view: the menu, the search, the state of the cloud. */
import { pages } from '../areas.js';
import { subscribe } from '../live.js';
import { button } from '../ui/button.js';
import { h, patch } from '../ui/dom.js';
import { plural } from '../ui/format.js';
import { icon } from '../ui/icons.js';
import { badge, segmented } from '../ui/layout.js';
import { lostNodeBanner } from './lost-node.js';
import { searchField } from './search.js';
import { logo } from './sign-in.js';

const THEMES = [['', 'screen', 'Theme of the system'], ['light', 'sun', 'Light theme'], ['dark', 'moon', 'Dark theme']];

/** Gives the frame's `element` and the `outlet` in it for the views. */
export function frame({ signOut }) {
  const outlet = h('main', { tabindex: -1 });
  const state = h('a', { class: 'cloud-state', href: '#/' });
  const menuButton = button('Menu', {
    icon: 'menu', iconOnly: true, kind: 'quiet', class: 'menu-button', 'aria-expanded': false, onclick: () => showMenu(true),
  });
  const sidebar = h('aside', { class: 'sidebar', 'aria-label': 'Sidebar' },
    button('Skip to the content', { class: 'skip', onclick: () => outlet.focus() }),
    h('a', { class: 'brand', href: '#/' }, logo()), menu(),
    h('div', { class: 'sidebar-foot' }, themeSwitch(),
      signOut && button('Sign out', { kind: 'quiet', small: true, onclick: signOut })));
  const workspace = h('div', { class: 'workspace' }, h('header', { class: 'topbar' }, menuButton, searchField(), state),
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

function menu() {
  const links = pages.map(page => h('a', { href: `#${page.path}` }, icon(page.icon), page.title));
  addEventListener('lazuli:navigate', ({ detail }) => pages.forEach((page, i) => {
    links[i].ariaCurrent = detail.path === page.path || detail.path.startsWith(`${page.path}/`) ? 'page' : null;
  }));
  return h('nav', { class: 'menu', 'aria-label': 'Main' },
    pages.map((page, i) => [page.group && h('div', { class: 'menu-group' }, page.group), links[i]]));
}

function healthBadge({ ready, problems, nodes, groups }) {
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
