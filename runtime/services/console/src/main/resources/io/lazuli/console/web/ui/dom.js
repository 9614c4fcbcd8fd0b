/** Building elements. Strings always become text nodes. */

const PROPERTIES = new Set(['value', 'checked', 'selected', 'indeterminate']);
const FOCUSABLE = 'a[href], button, input, select, textarea, summary, [tabindex]';
/** The browser needs the address of a file only until its download has begun. */
const KEEP_FILE_MILLIS = 60_000;
let ids = 0;

/**
 * h('a', { href, class: ['x', active && 'y'], onclick, 'aria-label': name, style: { width: '3em' } }, ...children).
 * The attributes may be left out. Children are nodes, strings, numbers or arrays; null, undefined and false are skipped.
 */
export const h = (tag, ...rest) => fill(document.createElement(tag), rest);

/** The same for SVG. */
export const svg = (tag, ...rest) => fill(document.createElementNS('http://www.w3.org/2000/svg', tag), rest);

function fill(element, rest) {
  const attributes = rest[0]?.constructor === Object ? rest.shift() : {};
  element.append(...nodes(rest));
  for (const [name, value] of Object.entries(attributes)) {
    if (value === undefined || value === null) continue;
    if (name.startsWith('on')) element.addEventListener(name.slice(2).toLowerCase(), value || null);
    else if (name === 'class') element.setAttribute(name, [value].flat().filter(Boolean).join(' '));
    else if (name === 'style') Object.entries(value).forEach(([property, text]) => setStyle(element, property, text));
    else if (PROPERTIES.has(name)) element[name] = value;
    else if (name.startsWith('aria-')) element.setAttribute(name, value);
    else if (value !== false) element.setAttribute(name, value === true ? '' : value);
  }
  return element;
}

function setStyle(element, property, text) {
  if (property.includes('-')) element.style.setProperty(property, text);
  else element.style[property] = text;
}

const nodes = children => children.flat(Infinity).filter(child => child !== null && child !== undefined && child !== false)
  .map(child => child instanceof Node ? child : document.createTextNode(child));

/** Replaces the children of an element. */
export function setChildren(element, ...children) {
  element.replaceChildren(...nodes(children));
  return element;
}

/**
 * For live content: replaces the children only if they look different, and keeps the focus. Since equal elements stay, their
 * handlers must not depend on anything that they do not show. A button that is at work stays too.
 */
export function patch(element, ...children) {
  const fresh = nodes(children);
  const old = element.childNodes;
  if (fresh.length === old.length && fresh.every((node, i) => node.isEqualNode(old[i]))) return element;
  if (element.querySelector('button[aria-busy]')) return element;
  const restoreFocus = rememberFocus(element);
  element.replaceChildren(...fresh);
  restoreFocus(element);
  return element;
}

/** Gives a function that focuses, in new content, the control that is like the one focused now, and says whether it found one. */
export function rememberFocus(parent) {
  const focused = document.activeElement;
  if (focused === parent || !parent.contains(focused)) return () => false;
  const identity = control => control.tagName + (control.name || control.getAttribute('aria-label') || control.textContent);
  const alike = root => [...root.querySelectorAll(FOCUSABLE)].filter(control => identity(control) === identity(focused));
  const index = alike(parent).indexOf(focused);
  return root => {
    const twin = alike(root)[index];
    twin?.focus({ preventScroll: true });
    if (twin && typeof focused.selectionStart === 'number') twin.setSelectionRange(focused.selectionStart, focused.selectionEnd);
    return twin === document.activeElement;
  };
}

export const uniqueId = () => `id-${++ids}`;

/** A name from a user: it wraps anywhere, keeps its spaces, and right-to-left text does not turn its neighbours around. */
export const userText = text => h('bdi', { class: 'user-text' }, text);

/** Completes when the style sheet is in effect. */
export function loadStyles(url) {
  return new Promise(done => document.head.append(h('link', { rel: 'stylesheet', href: url, onload: done, onerror: done })));
}

/** Gives a Blob to the browser as a download. */
export function download(blob, name) {
  const address = URL.createObjectURL(blob);
  h('a', { href: address, download: name }).click();
  setTimeout(() => URL.revokeObjectURL(address), KEEP_FILE_MILLIS);
}

/** Calls `action` when there was no further call for `millis`. */
export function debounce(action, millis = 250) {
  let timer;
  return (...values) => {
    clearTimeout(timer);
    timer = setTimeout(action, millis, ...values);
  };
}
