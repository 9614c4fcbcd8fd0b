/** What keeps views current: the tab's one stream of server-sent events, and polling. Both rest while the tab is hidden. */
import { apiUrl, ticketed } from './api.js';

const RECONNECT_MILLIS = 2000;
/** The node sends its status every 2 s. A machine that loses power closes no connection. */
const SILENCE_MILLIS = 8000;

const listeners = new Map();
const newest = new Map();
let source;
let timer;
let started = false;
/** Tells whether a ticket has come too late. */
let attempt = 0;

/**
 * Calls `listener(json)` with every event of this name until the signal aborts, and at once with the newest, if there is one.
 * The event 'interrupted' is the console's own: the stream broke or was refused, and is tried again.
 */
export function subscribe(name, listener, signal) {
  if (signal?.aborted) return;
  if (!listeners.has(name)) {
    listeners.set(name, new Set());
    if (source) listen(name);
  }
  listeners.get(name).add(listener);
  signal?.addEventListener('abort', () => listeners.get(name).delete(listener));
  if (newest.has(name)) listener(newest.get(name));
}

/** The newest event of a name, or undefined. */
export const latest = name => newest.get(name);

/** Hands out an event that came another way than by the stream. */
export function publish(name, data) {
  newest.set(name, data);
  for (const listener of [...listeners.get(name) ?? []]) {
    try {
      listener(data);
    } catch (error) {
      reportError(error);
    }
  }
}

export function setLive(on) {
  started = on;
  connect();
}

function disconnect() {
  attempt++;
  clearTimeout(timer);
  source?.close();
  source = undefined;
}

async function connect() {
  disconnect();
  if (!started || document.hidden) return;
  const own = attempt;
  timer = setTimeout(interrupted, SILENCE_MILLIS);
  const url = await ticketed(apiUrl('/live'));
  if (own !== attempt) return;
  source = new EventSource(url);
  source.onerror = interrupted;
  new Set(['status', 'load', ...listeners.keys()]).forEach(listen);
}

function listen(name) {
  source.addEventListener(name, received);
}

function received(event) {
  clearTimeout(timer);
  timer = setTimeout(interrupted, SILENCE_MILLIS);
  publish(event.type, JSON.parse(event.data));
}

function interrupted() {
  disconnect();
  timer = setTimeout(connect, RECONNECT_MILLIS);
  listeners.get('interrupted')?.forEach(listener => listener());
}

document.addEventListener('visibilitychange', connect);

/**
 * `await poll(task, { signal, everyMillis })` runs `task` now, and again `everyMillis` after each end until the signal aborts.
 * A failure of the first run is thrown and ends the polling; later ones go to `onError`. Gives a function that runs the task at
 * once, as after a change. Runs never overlap.
 */
export async function poll(task, { signal, everyMillis = 2000, onError = () => {} }) {
  let next;
  let running = Promise.resolve();
  let underWay = 0;
  const schedule = () => {
    clearTimeout(next);
    if (!signal.aborted) next = setTimeout(whenVisible, everyMillis);
  };
  const whenVisible = () => document.hidden || underWay > 0 || run();
  const run = () => {
    clearTimeout(next);
    underWay++;
    running = running.then(() => signal.aborted || task()).catch(error => signal.aborted || onError(error)).finally(() => {
      underWay--;
      schedule();
    });
    return running;
  };
  await task();
  schedule();
  document.addEventListener('visibilitychange', whenVisible, { signal });
  return run;
}
