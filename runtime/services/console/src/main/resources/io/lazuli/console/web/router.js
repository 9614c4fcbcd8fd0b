/**
 * Shows the view that the address names. A route's function gets `view` and appends to `view.root`, a column with even gaps,
 * beginning with a `pageHeader`. Until it appends something a loading state is shown; if it throws, the error.
 *
 *   view.root                  the element to fill
 *   view.params                the decoded parameters of the route
 *   view.query                 the query, as a plain object
 *   view.signal                aborted when the view is left: pass it to every read, poll and subscription
 *   view.setQuery(changes)     a new history entry; the view is built again, and the focus returns to the same control
 *   view.replaceQuery(changes) only changes the address and `view.query`, as while typing into a filter
 *   view.reload()              builds the view again, as after a change
 */
import { readsNothing, refreshAccess } from './access.js';
import { ApiError } from './api.js';
import { areaOf, isAllowed, loadArea, pages } from './areas.js';
import { here, hrefWith, navigate } from './links.js';
import { h, rememberFocus } from './ui/dom.js';
import { button } from './ui/button.js';
import { pageHeader } from './ui/layout.js';
import { emptyState, errorState } from './ui/states.js';

export { href, hrefWith, navigate } from './links.js';

/** How long the old content of a view stays while the same view is built again. */
const KEEP_OLD_MILLIS = 400;
const MAX_SCROLL_POSITIONS = 100;

const scrollPositions = new Map();
let outlet;
let shown;

export function startRouter(element) {
  outlet = element;
  history.scrollRestoration = 'manual';
  addEventListener('hashchange', reload);
  reload();
}

export function stopRouter() {
  removeEventListener('hashchange', reload);
  if (shown) leave(shown);
  shown = undefined;
  outlet?.replaceChildren();
}

/** Fetches the code of the address's view ahead. A failure shows when the view is built. */
export function preloadView() {
  const area = areaOf(here().path);
  if (area) loadArea(area).catch(() => {});
}

/** Builds the view of the address, in place of the one that is shown. */
export async function reload() {
  if (!outlet?.isConnected) return;
  if (here().path === '/' && readsNothing() && pages().length > 0) history.replaceState(history.state, '', `#${pages()[0].path}`);
  const { path, query } = here();
  const previous = shown;
  const samePath = previous?.path === path;
  if (previous) leave(previous);
  if (!history.state?.entry) history.replaceState({ entry: Math.random() }, '');
  const controller = new AbortController();
  const { signal } = controller;
  const entry = history.state.entry;
  shown = { path, entry, controller };
  dispatchEvent(new CustomEvent('lazuli:navigate', { detail: { path } }));

  const restoreFocus = rememberFocus(outlet);
  const root = h('div', { class: 'view' });
  const old = [...outlet.children];
  const dropOld = () => old.forEach(element => element.remove());
  outlet.append(root);
  outlet.setAttribute('aria-busy', 'true');
  if (samePath) {
    setTimeout(dropOld, KEEP_OLD_MILLIS);
  } else {
    dropOld();
    scrollTo(0, 0);
  }

  await build(path, {
    root, query, signal,
    // An action may end after its view was left.
    reload: async () => here().path === path && reload(),
    setQuery: changes => here().path === path && navigate(hrefWith(changes)),
    replaceQuery(changes) {
      if (signal.aborted) return;
      history.replaceState(history.state, '', hrefWith(changes));
      Object.keys(query).forEach(name => delete query[name]);
      Object.assign(query, here().query);
    },
  });
  if (signal.aborted) return;
  dropOld();
  outlet.removeAttribute('aria-busy');
  document.title = [root.querySelector('h1')?.textContent, 'Lazuli'].filter(Boolean).join(' · ');
  if (scrollPositions.has(entry)) scrollTo(0, scrollPositions.get(entry));
  const focusIsTaken = root.contains(document.activeElement) || document.activeElement.closest('dialog, [aria-expanded=true]');
  if (previous && !focusIsTaken && !(samePath && restoreFocus(root))) root.querySelector('h1')?.focus({ preventScroll: true });
}

function leave({ entry, controller }) {
  controller.abort();
  scrollPositions.delete(entry);
  scrollPositions.set(entry, scrollY);
  if (scrollPositions.size > MAX_SCROLL_POSITIONS) scrollPositions.delete(scrollPositions.keys().next().value);
}

async function build(path, view) {
  try {
    const area = areaOf(path);
    // What is known of the grants may be some seconds old.
    if (area && !isAllowed(area, path)) await refreshAccess();
    if (area && !isAllowed(area, path)) {
      throw new ApiError(403, 'Forbidden', 'Your token lacks the role for it. An owner can grant it.');
    }
    const routes = area ? (await loadArea(area).catch(notLoaded)).routes : {};
    if (view.signal.aborted) return;
    for (const [pattern, show] of Object.entries(routes)) {
      const params = match(pattern, path);
      if (params) return await show(Object.assign(view, { params }));
    }
    view.root.append(pageHeader({ title: 'Page not found' }), emptyState({
      icon: 'search', title: 'There is nothing at this address', text: 'Check the link, or press / to search.',
      action: button('Go to the overview', { href: '#/' }),
    }));
  } catch (error) {
    if (view.signal.aborted) return;
    const header = view.root.querySelector('.page-header')
      ?? pageHeader({ title: { 403: 'Not allowed', 404: 'Not found' }[error.status] ?? 'Something went wrong' });
    // A browser remembers that a module failed to load until the page is loaded again.
    view.root.replaceChildren(header, errorState(error, error.needsPageLoad ? () => location.reload() : reload));
  }
}

function notLoaded(cause) {
  throw Object.assign(new Error('This part of the console could not be loaded.', { cause }), { needsPageLoad: true });
}

/** The parameters of a path, or null if the pattern does not describe it. */
function match(pattern, path) {
  const expression = pattern.replace(/:(\w+)/g, '(?<$1>[^/]+)').replace(/\*(\w+)/, '(?<$1>.+)');
  const found = new RegExp(`^${expression}$`).exec(path);
  try {
    return found && Object.fromEntries(Object.entries(found.groups ?? {}).map(([name, text]) =>
      [name, decodeURIComponent(text)]));
  } catch {
    return null;
  }
}
