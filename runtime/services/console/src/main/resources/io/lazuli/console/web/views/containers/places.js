/** Links to containers, folders and blobs. A folder is a prefix of names that ends with a slash, or ''. */
import { href } from '../../links.js';
import { h, icon, userText } from '../../ui/index.js';
import { accountCrumbs } from '../storage/frame.js';

export const folderHref = ({ account, container }, prefix, query) =>
  href(['storage', account, 'containers', container], { prefix, ...query });

export const blobHref = ({ account, container, name, snapshot, formerVersion }, query) =>
  href(['storage', account, 'containers', container, 'blob'], { name, snapshot, version: formerVersion, ...query });

export const folderOf = name => name.slice(0, name.lastIndexOf('/') + 1);

/** A part of a name for the eye: control characters become their symbols, and a part that is empty says so. */
export const visible = part => part.trim() === '' ? (part.replace(/\s/g, '␣') || '(no name)')
  : part.replace(/[\0-\x1f]/g, control => String.fromCharCode(0x2400 + control.charCodeAt(0)));

/** The crumbs down to a folder, which is the last one. */
export function folderCrumbs(place, folder) {
  const parts = folder.split('/').slice(0, -1);
  return [
    ...accountCrumbs(place.account, 'containers'),
    { label: place.container, href: folderHref(place) },
    ...parts.map((part, index) => ({ label: visible(part), href: folderHref(place, `${parts.slice(0, index + 1).join('/')}/`) })),
  ];
}

/** The first cell of a row: an icon, a name that may be a link, and badges. */
export const nameCell = (symbol, label, link, ...badges) => h('div', { class: ['entry-name', `is-${symbol}`] }, icon(symbol),
  h('span', link ? h('a', { href: link }, userText(label)) : userText(label), badges.filter(Boolean).map(mark => [' ', mark])));
