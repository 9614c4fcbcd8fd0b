/** The versions and snapshots of one blob. */
import {
  badge, button, card, confirmDestroy, formatBytes, formatTime, h, pager, plural, table, toast,
} from '../../ui/index.js';
import { protectionOf } from '../storage/protection.js';
import {
  deleteBlob, downloadLink, findBlob, isFormer, listHistory, promote, snapshotBlob, undeleteBlob,
} from './blob-service.js';
import { rowButton } from './listing.js';
import { blobHref, visible } from './places.js';
import * as recovery from './recovery.js';

const PAGE_STATES = 200;

const timeOf = state => state.snapshot ?? state.formerVersion ?? state.currentVersion ?? state.properties['Last-Modified'];
const kindOf = state => state.snapshot ? 'Snapshot' : state.formerVersion ? 'Version' : 'Blob';
const labelOf = state => `${kindOf(state).toLowerCase()} of ${formatTime(timeOf(state))}`;

/** `current` is undefined if the blob is deleted. */
export async function historyOf(view, blob, current) {
  const page = await listHistory(blob, { marker: view.query.marker, max: PAGE_STATES, signal: view.signal });
  const rows = page.entries.toReversed().sort((a, b) => isFormer(a) - isFormer(b) || new Date(timeOf(b)) - new Date(timeOf(a)));
  const changing = change => async () => await change() && !view.signal.aborted && view.reload();
  const paged = Boolean(page.next || view.query.marker);
  return h('div', { class: 'stack compact-rows' },
    card({
      title: 'Versions and snapshots', flush: true, subtitle: paged && 'Later pages have the newer ones.',
      actions: current && button('Take a snapshot', { icon: 'plus', onclick: changing(() => snapshotBlob(blob)) }),
    }, table({ label: 'Versions and snapshots', rows, columns: columns(changing), empty: 'Nothing more' })),
    pager(view, { next: page.next }));
}

const columns = changing => [
  {
    title: 'Time',
    cell: state => state.softDeleted ? formatTime(timeOf(state)) : h('a', { href: blobHref(state) }, formatTime(timeOf(state))),
  },
  {
    title: 'Kind',
    cell: state => h('span', isFormer(state) || state.softDeleted ? kindOf(state) : badge('Current', 'ok'), ' ',
      state.softDeleted && badge(`Deleted, ${plural(Number(state.properties.RemainingRetentionDays), 'day')} left`, 'warn')),
  },
  { title: 'Size', align: 'right', cell: state => formatBytes(state.sizeBytes) },
  { actions: true, cell: state => actions(state, changing) },
];

function actions(state, changing) {
  const named = (verb, change) =>
    button(verb, {
      icon: 'undo', small: true, 'aria-label': `${verb} ${labelOf(state)}`, onclick: changing(() => change(state)),
    });
  if (state.softDeleted) return named('Undelete', undelete);
  return [
    isFormer(state) && named('Restore', restore),
    rowButton(`Download ${labelOf(state)}`, 'download', downloadLink(state)),
    isFormer(state) && rowButton(`Delete ${labelOf(state)}`, 'trash', { onclick: changing(() => askToDelete(state)) }),
  ];
}

async function undelete(state) {
  await undeleteBlob(state);
  toast('All that was soft-deleted of this blob is back.');
  return true;
}

async function restore(state) {
  const { account, container, name } = state;
  const [current, protection] = await Promise.all([findBlob({ account, container, name }), protectionOf(account)]);
  const action = async () => {
    toast(await promote(state, Boolean(current))
      ? `Restored the ${labelOf(state)}.` : 'The blob is being restored in the background.');
    return true;
  };
  return !current ? action() : confirmDestroy({
    title: 'Replace the current blob?', names: [visible(name)], submit: 'Restore', action,
    text: `The ${labelOf(state)} takes the place of its content, metadata and tags.`,
    recovery: recovery.ofReplaced(protection, current.currentVersion),
  });
}

async function askToDelete(state) {
  return confirmDestroy({
    title: `Delete ${kindOf(state).toLowerCase()}?`, names: [`${visible(state.name)}, ${labelOf(state)}`],
    recovery: recovery.ofFormerState(await protectionOf(state.account)), action: () => deleteBlob(state),
  });
}
