import { button, whileBusy } from './button.js';
import { h, setChildren, uniqueId, userText } from './dom.js';
import { field, formValues } from './form.js';
import { formatNumber, sentence } from './format.js';
import { notice } from './layout.js';
import { placeToasts } from './toast.js';

const MAX_NAMES_SHOWN = 8;

/** A message of a node. What follows its first line, such as a command to copy, stays as it is. */
export function nodeMessage(text) {
  const [first, ...rest] = text.split('\n');
  return rest.length === 0 ? sentence(first)
    : [sentence(first).replace(/:\.$/, ':'), h('pre', { class: 'code' }, rest.join('\n'))];
}

/**
 * Opens a modal dialog and gives its element: `element.close()` closes it, as do Escape and a change of the view;
 * `element.closed` is a promise and `element.signal` aborts then. `actions` are the buttons at its foot.
 */
export function dialog({ title, body, actions, wide, onsubmit }) {
  const id = uniqueId();
  const open = new AbortController();
  const element = h('dialog', { class: ['dialog', wide && 'wide'], 'aria-labelledby': id },
    h(onsubmit ? 'form' : 'div', { class: 'dialog-frame', onsubmit },
      h('h2', { id }, userText(title)),
      h('div', { class: 'dialog-body stack' }, body),
      actions && h('div', { class: 'dialog-foot' }, actions),
      button('Close', { icon: 'close', iconOnly: true, kind: 'quiet', class: 'dialog-close', onclick: () => element.close() })));
  element.signal = open.signal;
  element.closed = new Promise(done => element.addEventListener('close', () => {
    open.abort();
    placeToasts();
    element.remove();
    // What opened the dialog may be gone, as is the row of something deleted.
    if (document.activeElement === document.body) document.querySelector('main h1')?.focus({ preventScroll: true });
    done();
  }));
  for (const name of ['hashchange', 'lazuli:signed-out']) addEventListener(name, () => element.close(), { signal: open.signal });
  document.body.append(element);
  element.showModal();
  return element;
}

/**
 * A dialog with `fields` (any elements) and a button named `submit`. `onsubmit(values, dialogElement)` does the work; while it
 * runs the button is busy, and if it throws, the dialog stays and shows why. Gives what it returned (true for nothing), or
 * undefined if the dialog was closed.
 */
export async function formDialog({ title, fields, submit = 'Save', danger, wide, onsubmit = values => values }) {
  let result;
  let work;
  const problem = h('div', { role: 'alert', class: 'form-problem' });
  const confirm = button(submit, { type: 'submit', kind: danger ? 'danger' : 'primary' });
  const send = async () => {
    setChildren(problem);
    try {
      result = await onsubmit(formValues(element), element) ?? true;
      element.close();
    } catch (error) {
      if (!element.open) throw error;
      setChildren(problem, notice({ tone: 'bad' }, nodeMessage(error.message))).scrollIntoView({ block: 'nearest' });
    }
  };
  const element = dialog({
    title, wide, body: [fields, problem], actions: [button('Cancel', { onclick: () => element.close() }), confirm],
    onsubmit(event) {
      event.preventDefault();
      // A failure is thrown below, to the caller.
      whileBusy(confirm, () => (work = send())).catch(() => {});
    },
  });
  await element.closed;
  // Closing the dialog does not take back a request that was sent.
  await work;
  return result;
}

/**
 * Asks before something is destroyed: confirmDestroy({ title: 'Delete container?', names: ['photos'], text, recovery, action }).
 * `details` is an element below the text.
 * `names` are what goes. `recovery` says how it can be brought back; without it, the dialog says that it cannot.
 * With `typeName`, that text must be typed first. `action` does the work, as in `formDialog`. Gives whether it was done.
 */
export async function confirmDestroy({ title, names = [], text, details, recovery, submit = 'Delete', typeName, action }) {
  const more = names.length - MAX_NAMES_SHOWN;
  return Boolean(await formDialog({
    title, submit, danger: true,
    fields: [
      text && h('p', text), details,
      names.length > 0 && h('ul', { class: 'names' }, names.slice(0, MAX_NAMES_SHOWN).map(name => h('li', userText(name))),
        more > 0 && h('li', { class: 'muted' }, `and ${formatNumber(more)} more`)),
      notice({ tone: recovery ? 'info' : 'warn' }, recovery ?? 'This cannot be undone.'),
      typeName && field({ label: ['Type ', h('code', typeName), ' to confirm'], name: 'typed', required: true }),
    ],
    async onsubmit({ typed }, element) {
      if (typeName && typed.trim() !== typeName) throw new Error('The name does not match.');
      await action?.(element);
    },
  }));
}
