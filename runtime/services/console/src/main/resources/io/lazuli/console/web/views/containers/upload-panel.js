/** Starts uploads, and shows them in a panel that stays over all views. */
import {
  button, confirmDestroy, dialog, dropZone, field, formatBytes, formatNumber, h, icon, notice, patch, plural, progress, sentence,
  userText,
} from '../../ui/index.js';
import { protectionOf } from '../storage/protection.js';
import { rowButton } from './listing.js';
import { folderHref, folderOf, visible } from './places.js';
import * as recovery from './recovery.js';
import { cancel, clear, enqueue, isBusy, resolveConflicts, retry, uploadEvents, uploads } from './uploads.js';

const MAX_ROWS = 30;
const DRAW_MILLIS = 200;
const STATE_TEXTS = { conflict: 'Exists already', waiting: 'Waiting', cancelled: 'Cancelled', skipped: 'Skipped' };
const STATE_ICONS = {
  sending: 'upload', conflict: 'warn', failed: 'bad', waiting: 'clock', cancelled: 'minus', skipped: 'minus', stored: 'ok',
};

export function askToUpload(place, folder) {
  const target = field({
    label: 'Into the folder', value: folder, placeholder: 'The top of the container', hint: 'A new name makes a new folder.',
  });
  // A field drops line breaks, which the name of a folder may have.
  const offered = target.control.value;
  const asking = dialog({
    title: `Upload to ${place.container}`,
    body: [
      dropZone({
        label: 'Drop files or folders here', hint: 'You are asked before anything is replaced.', folders: true,
        onfiles(files) {
          const { value } = target.control;
          startUploads(place, value === offered ? folder : asFolder(value), files);
          asking.close();
        },
      }),
      target,
    ],
  });
}

const asFolder = typed => typed.trim().replace(/^\/+/, '').replace(/([^/])$/, '$1/');

export function startUploads(place, folder, files) {
  enqueue(place, folder, files);
  draw();
}

const headline = h('h2');
const announcement = h('div', { class: 'sr-only', role: 'status' });
const figures = h('div', { class: 'muted small' });
const total = progress({ label: 'All uploads' });
const questions = h('div', { class: 'upload-questions' });
const list = h('ul', { class: 'upload-list', tabindex: 0, 'aria-label': 'Files' });
const rows = new WeakMap();
const cancelAll = button('Cancel all', { small: true, onclick: () => cancel([...uploads.waiting, ...uploads.sending]) });
const close = rowButton('Close uploads', 'close', {
  onclick() {
    clear();
    draw();
  },
});
const fold = rowButton('Show files', 'down', {
  'aria-expanded': true,
  onclick() {
    list.hidden = !list.hidden;
    fold.setAttribute('aria-expanded', !list.hidden);
  },
});
const panel = h('section', { class: 'upload-panel', 'aria-label': 'Uploads', hidden: true },
  h('div', { class: 'upload-head' }, h('div', headline, figures), cancelAll, fold, close), total, announcement, questions, list);
document.body.append(panel);
new ResizeObserver(() =>
  document.documentElement.style.setProperty('--upload-panel-height', `${panel.offsetHeight}px`)).observe(panel);

let timer;
const drawSoon = () => { timer ??= setTimeout(draw, DRAW_MILLIS); };
uploadEvents.addEventListener('change', drawSoon);
addEventListener('lazuli:signed-out', () => panel.remove());
addEventListener('lazuli:navigate', () => panel.isConnected || document.body.append(panel));

function draw() {
  clearTimeout(timer);
  timer = undefined;
  const all = Object.values(uploads).flatMap(some => [...some]);
  const busy = isBusy();
  const counted = all.filter(({ state }) => state === 'stored' || state === 'sending' || state === 'waiting');
  const totalBytes = counted.reduce((sum, { transfer }) => sum + transfer.file.size, 0);
  const sentBytes = counted.reduce((sum, { transfer }) => sum + transfer.sentBytes, 0);
  panel.hidden = all.length === 0;
  cancelAll.hidden = total.hidden = !busy;
  close.hidden = busy;
  total.update(sentBytes / totalBytes);
  patch(headline, busy ? `Uploading ${plural(counted.length, 'file')}` : outcome(all.length));
  patch(figures, busy ? `${formatNumber(uploads.stored.size)} done · ${formatBytes(sentBytes)} of ${formatBytes(totalBytes)}`
    : formatBytes(totalBytes));
  patch(announcement, busy
    ? 'The upload is running.' : `The upload has ended${uploads.conflict.size > 0 ? ' and needs a decision' : ''}.`);
  drawQuestions();
  drawList(all);
  if (busy) drawSoon();
}

const outcome = count => uploads.stored.size === count ? `Uploaded ${plural(count, 'file')}`
  : `Uploaded ${formatNumber(uploads.stored.size)} of ${plural(count, 'file')}`;

/** Their buttons stay the same elements while the counts change, so that no click is lost. */
const conflictText = h('span');
const failureText = h('span');
const conflicts = notice({
  tone: 'warn',
  actions: [
    button('Skip', { small: true, onclick: () => resolveConflicts(uploads.conflict, false) }),
    button('Replace', { small: true, onclick: () => askToReplace([...uploads.conflict]) }),
  ],
}, conflictText);
const failures = notice({
  tone: 'bad', actions: button('Retry', { small: true, onclick: () => retry(uploads.failed) }),
}, failureText);
questions.append(conflicts, failures);

function drawQuestions() {
  conflicts.hidden = uploads.conflict.size === 0;
  failures.hidden = uploads.failed.size === 0;
  questions.hidden = conflicts.hidden && failures.hidden;
  patch(conflictText, `${plural(uploads.conflict.size, 'blob exists', 'blobs exist')} already.`);
  patch(failureText, `${plural(uploads.failed.size, 'upload')} failed.`);
}

/** Asks for one account at a time, since each has its own protection. */
async function askToReplace(chosen) {
  for (const [account, some] of Map.groupBy(chosen, upload => upload.transfer.blob.account)) {
    await confirmDestroy({
      title: `Replace ${plural(some.length, 'blob')}?`, submit: 'Replace',
      names: some.map(({ transfer: { blob } }) => `${blob.container}/${visible(blob.name)}`),
      text: 'The uploaded files take their place. Metadata and tags are not carried over.',
      recovery: recovery.ofReplaced(await protectionOf(account)), action: () => resolveConflicts(some, true),
    });
  }
}

function drawList(all) {
  const shown = all.slice(0, MAX_ROWS).map(row);
  if (all.length > MAX_ROWS) shown.push(patch(more, `and ${formatNumber(all.length - MAX_ROWS)} more`));
  [...list.children].filter(line => !shown.includes(line)).forEach(line => line.remove());
  shown.forEach((line, index) => list.children[index] === line || list.insertBefore(line, list.children[index] ?? null));
}

const more = h('li', { class: 'muted small' });

function row(upload) {
  const { state, transfer: { blob, file, sentBytes } } = upload;
  if (!rows.has(upload)) rows.set(upload, h('li', h('span'), h('div', h('a', {
    href: folderHref(blob, folderOf(blob.name)), title: `${blob.account}/${blob.container}/${blob.name}`,
  }, userText(visible(blob.name))), h('div', { class: 'muted small' })), h('span')));
  const line = rows.get(upload);
  const [symbol, { lastChild: detail }, action] = line.children;
  line.className = `is-${state}`;
  patch(symbol, icon(STATE_ICONS[state]));
  patch(detail, state === 'failed' ? sentence(upload.error.message)
    : state === 'sending'
      ? `${formatBytes(sentBytes)} of ${formatBytes(file.size)}` : STATE_TEXTS[state] ?? formatBytes(file.size));
  patch(action, rowAction(upload));
  return line;
}

function rowAction(upload) {
  const { state, transfer: { blob } } = upload;
  if (state === 'sending' || state === 'waiting') {
    return rowButton(`Cancel ${blob.name}`, 'close', { onclick: () => cancel([upload]) });
  }
  if (state === 'failed' || state === 'cancelled') {
    return rowButton(`Retry ${blob.name}`, 'refresh', { onclick: () => retry([upload]) });
  }
  return state === 'conflict' && rowButton(`Skip ${blob.name}`, 'minus', { onclick: () => resolveConflicts([upload], false) });
}
