/**
 * The uploads of this tab. They belong to no view, so they go on while one moves about.
 *
 *   waiting -> sending -> stored
 *                      -> conflict (the blob exists) -> waiting, to replace it | skipped
 *                      -> failed | cancelled         -> waiting
 */
import { PARALLEL_REQUESTS, Transfer } from './transfer.js';

const MAX_UPLOADS = 200_000;
const STATES = ['sending', 'conflict', 'failed', 'waiting', 'cancelled', 'skipped', 'stored'];

/** 'change' after each change of a state; 'stored' with the blob as its `detail`. */
export const uploadEvents = new EventTarget();

/** For each state, its uploads in the order in which they reached it. An upload is `{ transfer, state, error }`. */
export const uploads = Object.fromEntries(STATES.map(state => [state, new Set()]));

export const isBusy = () => uploads.sending.size + uploads.waiting.size > 0;

/** `files` are `[{ file, path }]`. */
export function enqueue({ account, container }, folder, files) {
  if (!isBusy()) ['stored', 'skipped', 'cancelled'].forEach(state => uploads[state].clear());
  if (STATES.reduce((count, state) => count + uploads[state].size, files.length) > MAX_UPLOADS) {
    throw new Error(`At most ${MAX_UPLOADS.toLocaleString('en')} files can wait for their upload.`);
  }
  for (const { file, path } of files) {
    move({ transfer: new Transfer({ account, container, name: folder + path }, file) }, 'waiting');
  }
  proceed();
}

export function retry(chosen) {
  [...chosen].filter(({ state }) => state === 'failed' || state === 'cancelled').forEach(upload => move(upload, 'waiting'));
  proceed();
}

export function resolveConflicts(chosen, replace) {
  for (const upload of [...chosen].filter(other => other.state === 'conflict')) {
    upload.transfer.replace = replace;
    move(upload, replace ? 'waiting' : 'skipped');
  }
  proceed();
}

export function cancel(chosen) {
  for (const upload of [...chosen]) {
    if (upload.state === 'sending') upload.controller.abort();
    else if (upload.state === 'waiting') move(upload, 'cancelled');
  }
  proceed();
}

/** Forgets all that is not under way. */
export function clear() {
  STATES.filter(state => state !== 'sending' && state !== 'waiting').forEach(state => uploads[state].clear());
  proceed();
}

function move(upload, state) {
  uploads[upload.state]?.delete(upload);
  uploads[state].add(upload);
  upload.state = state;
}

function proceed() {
  for (const upload of uploads.waiting) {
    if (uploads.sending.size >= PARALLEL_REQUESTS) break;
    send(upload);
  }
  uploadEvents.dispatchEvent(new Event('change'));
}

async function send(upload) {
  upload.controller = new AbortController();
  move(upload, 'sending');
  try {
    await upload.transfer.run(upload.controller.signal);
    move(upload, 'stored');
    uploadEvents.dispatchEvent(new CustomEvent('stored', { detail: upload.transfer.blob }));
  } catch (error) {
    upload.error = error;
    move(upload, upload.controller.signal.aborted ? 'cancelled' : error.code === 'BlobAlreadyExists' ? 'conflict' : 'failed');
  }
  proceed();
}

addEventListener('beforeunload', event => isBusy() && event.preventDefault());
