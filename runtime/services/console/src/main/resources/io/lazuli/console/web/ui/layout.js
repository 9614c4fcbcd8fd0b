/** The parts that pages are made of. A `tone` is 'ok', 'warn', 'bad', 'info' or 'neutral'. */
import { hrefWith } from '../links.js';
import { h, userText } from './dom.js';
import { icon } from './icons.js';

/**
 * The top of every view; its title becomes the tab's. `crumbs` are the views above: [{ label, href }]. `badge` follows the
 * title.
 */
export function pageHeader({ title, subtitle, crumbs = [], badge, actions }) {
  return h('header', { class: 'page-header' },
    crumbs.length > 0 && breadcrumbs(crumbs),
    h('div', { class: 'page-title' },
      h('div', { class: 'page-name' }, h('div', { class: 'row' }, h('h1', { tabindex: -1 }, userText(title)), badge),
        subtitle && h('div', { class: 'subtitle' }, subtitle)),
      actions && h('div', { class: 'row' }, actions)));
}

/** A path of links: [{ label, href }]. One without `href` is the current place. */
export const breadcrumbs = (crumbs, name = 'Breadcrumbs') => h('nav', { class: 'crumbs', 'aria-label': name },
  h('ol', crumbs.map(({ label, href }) => h('li', href ? h('a', { href }, userText(label)) : userText(label)))));

/** card({ title, subtitle, actions, flush }, ...children). `flush` has no padding; a table directly in a card has none anyway. */
export function card({ title, subtitle, actions, flush } = {}, ...children) {
  return h('section', { class: 'card' },
    (title || actions) && h('div', { class: 'card-head' },
      h('div', title && h('h2', title), subtitle && h('div', { class: 'muted small' }, subtitle)),
      actions && h('div', { class: 'row' }, actions)),
    h('div', { class: ['card-body', flush && 'flush'] }, children));
}

/** A large figure. `element.update({ value, hint, tone })` changes it. Put several into `stats`. */
export function stat({ label, href, ...first }) {
  const figure = h('div');
  const note = h('div', { class: 'stat-hint' });
  const element = h(href ? 'a' : 'div', { class: 'stat', href }, h('div', { class: 'stat-label' }, label), figure, note);
  element.update = ({ value, hint, tone }) => {
    figure.className = `stat-value${tone ? ` tone-${tone}` : ''}`;
    figure.replaceChildren(value ?? '–');
    note.replaceChildren(hint ?? '');
  };
  element.update(first);
  return element;
}

export const stats = (...tiles) => h('div', { class: 'stats' }, tiles);

export const badge = (text, tone = 'neutral') => h('span', { class: ['badge', `tone-${tone}`] }, text);

/** A coloured box with a message: notice({ tone, title, actions }, ...children). */
export const notice = ({ tone = 'info', title, actions } = {}, ...children) => h('div', { class: ['notice', `tone-${tone}`] },
  icon(tone === 'neutral' ? 'info' : tone), h('div', { class: 'notice-text' }, title && h('strong', title), h('div', children)),
  actions && h('div', { class: 'row' }, actions));

/** Names and values: facts([['Size', '3 MiB'], ...]). Entries that are not arrays are skipped. */
export const facts = pairs =>
  h('dl', { class: 'facts' }, pairs.filter(Array.isArray).map(([name, value]) => [h('dt', name), h('dd', value)]));

/** Tabs are links: tabs([{ id, label, count, href }], currentId). Without `href`, a tab sets the query to `tab=id`. */
export function tabs(items, currentId, name = 'Sections') {
  const element = h('nav', { class: 'tabs', 'aria-label': name }, items.map(({ id, label, count, href }) => h('a', {
    href: href ?? `${hrefWith({}).split('?')[0]}?tab=${encodeURIComponent(id)}`, 'aria-current': id === currentId ? 'page' : null,
  }, label, count !== undefined && h('span', { class: 'count' }, count))));
  requestAnimationFrame(() => {
    element.scrollLeft = (element.querySelector('[aria-current]')?.offsetLeft ?? 0) - element.clientWidth / 2;
  });
  return element;
}

/** A choice of a few, such as time ranges: segmented('Range', [{ value, label }], current, value => {}). */
export function segmented(name, options, current, onchange) {
  const buttons = options.map(({ value, label }) => h('button', {
    type: 'button', 'aria-pressed': value === current,
    onclick(event) {
      buttons.forEach(other => other.setAttribute('aria-pressed', other === event.currentTarget));
      onchange(value);
    },
  }, label));
  return h('div', { class: 'segmented', role: 'group', 'aria-label': name }, buttons);
}

/** A bar that is filled to `value` (0 to 1). `element.update(value, tone)` changes it. */
export function progress({ label, value = 0, tone }) {
  const bar = h('div');
  const element = h('div', { class: 'progress', role: 'progressbar', 'aria-label': label }, bar);
  element.update = (fraction, newTone = tone) => {
    const percent = Math.round(Math.min(1, Math.max(0, fraction || 0)) * 100);
    element.setAttribute('aria-valuenow', percent);
    bar.className = `tone-${newTone ?? 'info'}`;
    bar.style.width = `${percent}%`;
  };
  element.update(value);
  return element;
}
