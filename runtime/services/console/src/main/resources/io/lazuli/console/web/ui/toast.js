import { h } from './dom.js';
import { sentence } from './format.js';
import { icon } from './icons.js';

const MAX_TOASTS = 4;
const SHOWN_MILLIS = 5000;
const ERROR_SHOWN_MILLIS = 15_000;

const region = h('div', { class: 'toasts', 'aria-live': 'polite' });
document.body.append(region);

/** A short message about what just happened. `tone` is 'ok', 'info', 'warn' or 'bad'. */
export function toast(message, { tone = 'ok' } = {}) {
  const element = h('div', { class: ['toast', `tone-${tone}`] }, icon(tone), h('div', { class: 'toast-text' }, message),
    h('button', { type: 'button', class: 'button quiet small icon-only', 'aria-label': 'Dismiss',
      onclick: () => element.remove() },
      icon('close')));
  placeToasts();
  region.append(element);
  if (region.children.length > MAX_TOASTS) region.firstChild.remove();
  setTimeout(() => element.remove(), tone === 'bad' ? ERROR_SHOWN_MILLIS : SHOWN_MILLIS);
}

/** Shows an error, unless it only says that something was cancelled. */
export function toastError(error) {
  if (error.name !== 'AbortError') toast(sentence(error.message), { tone: 'bad' });
}

/** Moves the toasts into the topmost dialog, since what is behind it is neither seen nor read out. */
export function placeToasts() {
  const parent = [...document.querySelectorAll('dialog[open]')].at(-1) ?? document.body;
  if (region.parentNode !== parent) parent.append(region);
}
