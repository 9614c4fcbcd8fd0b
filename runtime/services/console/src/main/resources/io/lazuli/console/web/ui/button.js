import { h } from './dom.js';
import { icon as drawIcon } from './icons.js';
import { toast, toastError } from './toast.js';

/**
 * button('Upload', { icon: 'upload', kind: 'primary', onclick }). `kind` is 'primary', 'danger', 'quiet' or left out.
 * With `href` it is a link. `iconOnly` hides the label from the eye; `small` fits table rows. Other options are attributes.
 * While the promise of `onclick` is pending the button is busy; if it fails, a toast says why.
 */
export function button(label, { icon, kind, small, iconOnly, onclick, class: extra, ...attributes } = {}) {
  const element = h(attributes.href ? 'a' : 'button', {
    class: ['button', kind, small && 'small', iconOnly && 'icon-only', extra], type: attributes.href ? null : 'button',
    ...iconOnly && { 'aria-label': label, title: label }, ...attributes,
  }, icon && drawIcon(icon), !iconOnly && h('span', label));
  if (onclick) element.addEventListener('click', event => whileBusy(element, () => onclick(event)).catch(toastError));
  return element;
}

/** Runs an action, unless the control is busy with one. The control keeps the focus, which a disabled one would lose. */
export async function whileBusy(control, action) {
  if (control.hasAttribute('aria-busy')) return;
  const result = action();
  if (!(result instanceof Promise)) return;
  control.setAttribute('aria-busy', 'true');
  try {
    await result;
  } finally {
    control.removeAttribute('aria-busy');
  }
}

/** Copies a text, or what a (possibly async) function gives. Other options are those of `button`. */
export function copyButton(text, { label = 'Copy', ...options } = {}) {
  return button(label, {
    icon: 'copy', ...options,
    async onclick() {
      await copyText(typeof text === 'function' ? await text() : text);
      toast('Copied.');
    },
  });
}

/** A value in a box, with a button that copies it. `name` says what it is: 'connection string'. */
export const copyField = (text, name) =>
  h('div', { class: 'copy-field' }, h('code', text),
    copyButton(text, { label: `Copy ${name}`, iconOnly: true, kind: 'quiet', small: true }));

/** Such boxes beside their names: copyFields([['Host', copyField(host, 'host')], ...]). */
export const copyFields = pairs =>
  h('dl', { class: 'copy-fields' }, pairs.map(([name, value]) => [h('dt', name), h('dd', value)]));

export async function copyText(text) {
  try {
    await navigator.clipboard.writeText(text);
  } catch {
    // Plain HTTP has no clipboard API, except on localhost.
    const focused = document.activeElement;
    const area = h('textarea', { class: 'sr-only', value: text, readonly: true });
    ([...document.querySelectorAll('dialog[open]')].at(-1) ?? document.body).append(area);
    area.select();
    const copied = document.execCommand('copy');
    area.remove();
    focused?.focus();
    if (!copied) throw new Error('The browser does not allow copying. Select the text and copy it by hand.');
  }
}
