/** A value of SQL as text. */
import { button, copyButton, dialog, h, userText } from '../../ui/index.js';

const MAX_CHARACTERS = 64;
const MAX_LINES = 3;

/** No text can look like this, also not to a screen reader. */
const nullMark = () => h('span', { class: 'null', role: 'img', 'aria-label': 'no value' }, 'NULL');

/** A label of a chart, where an empty text would leave a hole. */
export const labelText = cell => cell === null ? nullMark() : cell === '' ? h('i', { class: 'muted' }, 'empty') : userText(cell);

/** A long text shows its beginning and a button. `whole()` gives the text when that is pressed, since equal cells stay. */
export function cellContent(cell, { name, kind, characters = MAX_CHARACTERS }, whole = () => cell) {
  if (cell === null) return nullMark();
  if (kind === 'number' || kind === 'time') return h('span', { class: ['cell', cell.length <= 40 && 'nowrap'] }, cell);
  const start = cell.slice(0, characters).replace(/[\ud800-\udbff]$/u, '').split('\n', MAX_LINES).join('\n');
  return h('span', { class: 'cell' }, h('bdi', start), start.length < cell.length && ['… ', button('Show all', {
    small: true, kind: 'quiet', class: 'cell-more', 'aria-label': `Show all of ${name}`, onclick: () => showText(name, whole()),
  })]);
}

function showText(title, text) {
  dialog({
    title, wide: true, actions: copyButton(text),
    body: h('pre', { class: 'code', tabindex: 0 }, text),
  });
}
