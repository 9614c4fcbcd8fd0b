// Uploads, by the buttons and by drag and drop. Each file keeps its Idempotency-Key, so a repeat makes no second version.

import { element, newKey, post, renew } from './site.js';

const MAX_FILES = 5_000;
const MAX_PROBLEMS = 20;
const AT_ONCE = 3;
const MAX_TRIES = 60;
const RETRY_DELAY_MILLIS = 2_000;
const LITTER = /^(\.DS_Store|\._.*|~\$.*|~.*\.tmp|\.~lock\..*#|Thumbs\.db|desktop\.ini)$/s;

const main = document.querySelector('main');
const [panel, state, progress, problems, stop] =
  ['uploads', 'upload-state', 'upload-progress', 'upload-problems', 'upload-stop'].map(id => document.getElementById(id));
const { versionOf, maxBytes, limit } = { ...main.dataset, ...document.getElementById('files')?.dataset };

/** The uploads since the panel was last idle. An entry has a name, and a file unless it is an empty folder. */
let batch = null;

function show() {
  const { entries, workers, stopped } = batch;
  const done = entries.filter(entry => entry.done).length;
  progress.max = entries.reduce((sum, { file }) => sum + (file?.size ?? 0) + 1, 0);
  progress.value = entries.reduce((sum, { sent }) => sum + sent, 0);
  const waiting = entries.some(entry => entry.waiting) ? ' The site is busy or cannot be reached. Trying again…' : '';
  state.textContent = workers ? `Uploading: ${done} of ${entries.length} done.${waiting}`
    : `${stopped ? 'Cancelled. ' : ''}Uploaded ${done} of ${entries.length}.`;
  stop.hidden = progress.hidden = !workers;
}

function complain(text) {
  if (problems.childElementCount < MAX_PROBLEMS) problems.append(element('p', { className: 'notice bad' }, text));
}

/** Resolves with the request when it has ended in any way. Only this API tells the progress of an upload. */
function send(entry, key) {
  const { file, name } = entry;
  return new Promise(resolve => {
    const request = entry.request = Object.assign(new XMLHttpRequest(), { responseType: 'json', onloadend: () => resolve(request) });
    request.open('PUT', `${versionOf ?? main.dataset.upload}&${new URLSearchParams({ name, modified: file.lastModified })}`);
    request.setRequestHeader('Idempotency-Key', key);
    request.setRequestHeader('Accept', 'application/json');
    request.setRequestHeader('Content-Type', 'application/octet-stream');
    request.upload.onprogress = ({ loaded }) => {
      entry.sent = loaded;
      show();
    };
    request.send(file);
  });
}

async function upload(entry) {
  if (entry.file.size > maxBytes) throw new Error(`An upload can have ${limit}. A synced folder takes larger files.`);
  const key = newKey();
  for (let tries = 1; !batch.stopped; tries++) {
    const { status, response } = await send(entry, key);
    if (status === 200 && response?.location) return;
    if (status === 401) throw new Error('Your sign-in has ended. Sign in again in another tab, then try again here.');
    if (status >= 400 && status < 502 && status !== 408 || tries === MAX_TRIES) {
      throw new Error(response?.message ?? (status ? `The site has refused it (${status}).` : 'The site cannot be reached.'));
    }
    await entry.file.slice(0, 1).arrayBuffer().catch(() => Promise.reject(new Error('The file has changed or cannot be read.')));
    if (batch.stopped) break;
    Object.assign(entry, { waiting: true, sent: 0 });
    show();
    await new Promise(resolve => setTimeout(resolve, RETRY_DELAY_MILLIS));
  }
  throw new Error('It was cancelled.');
}

async function work() {
  batch.workers++;
  while (batch.next < batch.entries.length && !batch.stopped) {
    const entry = batch.entries[batch.next++];
    show();
    try {
      await (entry.file ? upload(entry) : post(main.dataset.makeFolder, new URLSearchParams({ name: entry.name })));
      entry.done = true;
    } catch (problem) {
      complain(`${entry.name}: ${problem.message}`);
    }
    Object.assign(entry, { waiting: false, request: null, sent: (entry.file?.size ?? 0) + 1 });
  }
  batch.workers--;
  show();
  if (batch.workers) return;
  if (versionOf && batch.entries.every(entry => entry.done)) location.reload(); else renew();
}

function add(found) {
  if (!batch?.workers) {
    batch = { entries: [], next: 0, workers: 0, stopped: false };
    problems.replaceChildren();
  }
  panel.hidden = false;
  const wanted = found.filter(({ name }) => !LITTER.test(name.split('/').at(-1)));
  if (batch.entries.length + wanted.length > MAX_FILES) {
    complain(`At most ${MAX_FILES.toLocaleString('en')} files can be uploaded at once. A synced folder takes more.`);
  } else {
    batch.entries.push(...wanted.map(entry => ({ ...entry, sent: 0 })));
  }
  for (let free = Math.min(AT_ONCE - batch.workers, batch.entries.length - batch.next); free > 0; free--) work();
  show();
}

/** Adds what a dropped file or folder holds. It stops soon after the limit. */
async function collect(dropped, name, found) {
  if (dropped.isFile) {
    found.push({ name, file: await new Promise((resolve, reject) => dropped.file(resolve, reject)) });
    return;
  }
  const reader = dropped.createReader();
  const before = found.length;
  while (found.length <= MAX_FILES) {
    const children = await new Promise((resolve, reject) => reader.readEntries(resolve, reject));
    if (!children.length) break;
    for (const child of children.filter(one => !LITTER.test(one.name))) await collect(child, `${name}/${child.name}`, found);
  }
  if (found.length === before) found.push({ name });
}

async function drop(event) {
  // The items can be read only during the event.
  const items = [...event.dataTransfer.items].filter(item => item.kind === 'file')
    .map(item => ({ entry: item.webkitGetAsEntry(), file: item.getAsFile() }));
  const found = [];
  const unreadable = [];
  for (const { entry, file } of items) {
    if (entry?.isDirectory) await collect(entry, entry.name, found).catch(() => unreadable.push(entry.name));
    else found.push({ name: file.name, file });
  }
  add(found);
  unreadable.forEach(name => complain(`${name}: Not all of this folder can be read.`));
}

for (const button of document.querySelectorAll('[data-choose]')) {
  const input = document.getElementById(button.dataset.choose);
  button.addEventListener('click', () => {
    button.closest('.menu')?.removeAttribute('open');
    input.click();
  });
  input.addEventListener('change', () => {
    add([...input.files].map(file => ({ name: file.webkitRelativePath || file.name, file })));
    input.value = '';
  });
}

stop.addEventListener('click', () => {
  batch.stopped = true;
  batch.entries.forEach(entry => entry.request?.abort());
});

addEventListener('beforeunload', event => {
  if (batch?.workers) event.preventDefault();
});

if (main.dataset.upload) {
  for (const type of ['dragover', 'dragleave', 'drop']) {
    document.addEventListener(type, event => {
      if (!event.dataTransfer.types.includes('Files')) return;
      event.preventDefault();
      main.classList.toggle('dropping', type === 'dragover');
      if (type === 'drop') drop(event);
    });
  }
}
