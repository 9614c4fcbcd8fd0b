/** What stands in for content that is not there. */
import { button } from './button.js';
import { h, patch, setChildren } from './dom.js';
import { sentence } from './format.js';
import { icon as drawIcon } from './icons.js';
import { notice } from './layout.js';

/** Says what would be here, and how to get it. */
export const emptyState = ({ icon = 'folder', title, text, action }) => h('div', { class: 'state' },
  h('div', { class: 'state-icon' }, drawIcon(icon)), h('p', { class: 'state-title' }, title),
  text && h('p', { class: 'muted' }, text), action && h('div', { class: 'row' }, action));

export const loadingState = (text = 'Loading…') => h('div', { class: 'state loading', role: 'status' },
  h('div', { class: 'spinner' }), h('p', { class: 'muted' }, text));

/** A refusal is no fault, and to try again would not help. */
export const errorState = (error, retry) => error.status === 403 && !error.ofStorage
  ? emptyState({ icon: 'lock', title: 'You may not see this', text: sentence(error.message) }) : failedState(error, retry);

const failedState = (error, retry) =>
  h('div', { class: ['state failed', error.status === 404 && 'missing'], role: 'alert' },
    h('div', { class: 'state-icon' }, drawIcon(error.status === 404 ? 'search' : 'warn')),
    h('p', { class: 'state-title' }, sentence(error.message)),
    error.status > 0 && h('p', { class: 'muted small' }, `${error.status} ${error.code}`),
    retry && button('Try again', { icon: 'refresh', onclick: retry, class: 'retry' }));

/** An element that shows the loading state, then what `load()` gives, or its error. `element.reload()` loads it again. */
export function loaded(load) {
  const element = h('div', { class: 'stack' }, loadingState());
  let newest = 0;
  element.reload = async () => {
    const attempt = ++newest;
    let content;
    try {
      content = await load();
    } catch (error) {
      if (error.name === 'AbortError') return;
      content = errorState(error, element.reload);
    }
    if (attempt === newest) setChildren(element, content);
  };
  element.reload();
  return element;
}

/** Where a live view says that it could not be refreshed: `element.show(error)`. */
export function troubleBox() {
  const element = h('div', { class: 'trouble', role: 'status' });
  element.show = error => patch(element, notice({ tone: 'warn', title: 'This may be out of date' }, sentence(error.message)));
  return element;
}
