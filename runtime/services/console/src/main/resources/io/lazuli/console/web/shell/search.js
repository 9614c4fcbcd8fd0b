/** The one search field. It asks every area and shows each answer as it comes. */
import { areas, isAllowed, loadArea, pages } from '../areas.js';
import { navigate } from '../links.js';
import { debounce, h, setChildren, uniqueId, userText } from '../ui/dom.js';
import { plural } from '../ui/format.js';
import { icon } from '../ui/icons.js';

const MAX_RESULTS_PER_AREA = 5;
const TYPING_PAUSE_MILLIS = 150;
const TIMEOUT_MILLIS = 10_000;

export function searchField() {
  const list = h('div', { id: uniqueId(), role: 'listbox', 'aria-label': 'Results' });
  const note = h('div', { class: 'search-note', role: 'status' });
  // A click in the list must not take the focus, or the list would close before the click ends.
  const popup = h('div', { class: 'search-popup', hidden: true, onmousedown: event => event.preventDefault() }, list, note);
  const input = h('input', {
    type: 'text', role: 'combobox', 'aria-label': 'Search', placeholder: 'Search everything', 'aria-expanded': false,
    'aria-controls': list.id, 'aria-autocomplete': 'list', 'aria-keyshortcuts': '/', autocomplete: 'off', autocapitalize: 'off',
    spellcheck: 'false', enterkeyhint: 'go', oninput: begin, onfocus: begin, onblur: close, onkeydown,
    onclick: () => popup.hidden && begin(),
  });
  let search;

  function begin() {
    search?.controller.abort();
    const text = input.value.trim();
    const pending = text ? areas.length : 0;
    search = { text, pending, controller: new AbortController(), groups: [pageResults(text)], failed: [] };
    show();
    if (text) askSoon(search);
  }

  const askSoon = debounce(asked => asked === search && areas.forEach(async (area, i) => {
    const signal = AbortSignal.any([asked.controller.signal, AbortSignal.timeout(TIMEOUT_MILLIS)]);
    try {
      const found = isAllowed(area) ? await (await loadArea(area)).search?.(asked.text, signal) : [];
      const results = (found ?? []).slice(0, MAX_RESULTS_PER_AREA);
      asked.groups[i + 1] = { title: area.found, results: results.map(one => ({ icon: area.icon, ...one })) };
    } catch (error) {
      if (error.status !== 403) asked.failed.push(area.found.toLowerCase());
    }
    asked.pending--;
    if (asked === search) show();
  }), TYPING_PAUSE_MILLIS);

  const options = () => [...list.querySelectorAll('[role=option]')];
  const active = () => list.querySelector('[aria-selected=true]');

  function show() {
    setChildren(list, search.groups.filter(group => group.results.length > 0).map(group =>
      h('div', { role: 'group', 'aria-label': group.title },
        h('div', { class: 'search-group', 'aria-hidden': true }, group.title),
        group.results.map(option))));
    const all = options();
    list.hidden = all.length === 0;
    setChildren(note, outcome(search, all.length));
    popup.hidden = false;
    input.ariaExpanded = all.length > 0;
    activate(all.find(element => element.hash === search.chosen) ?? all[0]);
    if (search.openWhenDone && search.pending === 0) active()?.click();
  }

  const option = ({ title, detail, href, icon: picture }) =>
    h('a', { id: uniqueId(), class: 'search-option', role: 'option', tabindex: -1, href, onclick: open }, icon(picture),
      h('div', h('span', { class: 'truncate' }, userText(title)),
        detail && h('span', { class: 'truncate muted small' }, detail)));

  function activate(element) {
    options().forEach(other => other.setAttribute('aria-selected', other === element));
    if (element) input.setAttribute('aria-activedescendant', element.id);
    else input.removeAttribute('aria-activedescendant');
  }

  function open(event) {
    if (event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    input.value = '';
    document.querySelector('main').focus({ preventScroll: true });
    navigate(event.currentTarget.hash);
  }

  function close() {
    search?.controller.abort();
    search = undefined;
    popup.hidden = true;
    input.ariaExpanded = false;
    activate();
  }

  function onkeydown(event) {
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (event.isComposing || !(step || event.key === 'Enter' || event.key === 'Escape')) return;
    event.preventDefault();
    if (event.key === 'Escape') {
      if (search) close();
      else input.value = '';
    } else if (!search) {
      begin();
    } else if (!step) {
      search.openWhenDone = !active();
      active()?.click();
    } else if (active()) {
      const all = options();
      activate(all.at((all.indexOf(active()) + step) % all.length));
      search.chosen = active().hash;
      active().scrollIntoView({ block: 'nearest' });
    }
  }

  addEventListener('keydown', event => {
    const typing = event.target.closest?.('input:not([type=checkbox], [type=radio]), textarea, select, dialog');
    if (event.key !== '/' || typing || event.metaKey || (event.ctrlKey && !event.altKey)) return;
    event.preventDefault();
    input.focus();
    input.select();
  });
  return h('div', { class: 'search', role: 'search' },
    h('div', { class: 'filter-field' }, icon('search'), input, h('kbd', { 'aria-hidden': true }, '/')), popup);
}

function pageResults(text) {
  const wanted = text.toLowerCase();
  const found = pages().filter(page => `${page.title} ${page.words}`.toLowerCase().split(' ').some(word =>
    word.startsWith(wanted)));
  return { title: 'Pages', results: found.map(page => ({ title: page.title, href: `#${page.path}`, icon: page.icon })) };
}

function outcome({ text, pending, failed }, count) {
  if (pending > 0) return h('div', 'Searching…');
  return [
    count > 0 ? h('div', { class: 'sr-only' }, plural(count, 'result')) : h('div', 'Nothing found for “', userText(text), '”.'),
    failed.length > 0 && h('div', `Could not search: ${failed.join(', ')}.`),
  ];
}
