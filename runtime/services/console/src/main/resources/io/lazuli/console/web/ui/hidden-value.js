import { button, copyButton } from './button.js';
import { h } from './dom.js';

const MASK = '•'.repeat(20);

/** A value that enters the page only when it is asked for. `read()` gives it, each time anew, since it may have changed. */
export function hiddenValue(name, read) {
  const text = h('code', { 'aria-hidden': true }, MASK);
  const small = { iconOnly: true, kind: 'quiet', small: true };
  const toggle = button(`Show ${name}`, {
    icon: 'eye', 'aria-pressed': false, ...small,
    async onclick() {
      const show = toggle.getAttribute('aria-pressed') === 'false';
      text.textContent = show ? await read() : MASK;
      text.setAttribute('aria-hidden', !show);
      toggle.setAttribute('aria-pressed', show);
    },
  });
  return h('div', { class: 'copy-field hidden-value' }, text, toggle, copyButton(read, { label: `Copy ${name}`, ...small }));
}
