import { button } from './button.js';
import { h } from './dom.js';
import { icon } from './icons.js';
import { toastError } from './toast.js';

const MAX_DROPPED_FILES = 100_000;

/**
 * A place to drop or choose files. `onfiles([{ file, path }])` gets them; `path` includes the folders that were dropped or
 * chosen. `folders` allows folders, `multiple` several files. `compact` makes it one line.
 */
export function dropZone({ label = 'Drop files here', hint, accept, multiple, folders, compact, onfiles }) {
  const picker = (text, attributes) => {
    const input = h('input', {
      type: 'file', hidden: true, ...attributes,
      async onchange() {
        const files = [...input.files].map(file => ({ file, path: file.webkitRelativePath || file.name }));
        input.value = '';
        if (files.length > 0) await Promise.resolve(files).then(onfiles).catch(toastError);
      },
    });
    return [button(text, { onclick: () => input.click() }), input];
  };
  const many = Boolean(multiple || folders);
  const element = h('div', { class: ['drop-zone', compact && 'compact'] }, icon('upload'),
    h('div', h('strong', label), hint && h('div', { class: 'muted small' }, hint)),
    h('div', { class: 'row' }, picker(many ? 'Choose files' : 'Choose a file', { accept, multiple: many }),
      folders && picker('Choose a folder', { webkitdirectory: true })));
  return acceptDrops(element, files => {
    if (!many && files.length > 1) throw new Error('Drop one file at a time.');
    return onfiles(files);
  });
}

/** Lets any element take dropped files and folders, as `dropZone` does. It has the class `dragging` while they are over it. */
export function acceptDrops(element, onfiles) {
  element.addEventListener('dragover', event => {
    if (!event.dataTransfer.types.includes('Files')) return;
    event.preventDefault();
    element.classList.add('dragging');
  });
  element.addEventListener('dragleave', event => element.contains(event.relatedTarget) || element.classList.remove('dragging'));
  element.addEventListener('drop', event => {
    element.classList.remove('dragging');
    if (event.defaultPrevented || !event.dataTransfer.types.includes('Files')) return;
    event.preventDefault();
    droppedFiles(event.dataTransfer).then(files => files.length > 0 && onfiles(files)).catch(toastError);
  });
  return element;
}

async function droppedFiles(transfer) {
  // The items can be read only during the event.
  const items = [...transfer.items].filter(item => item.kind === 'file').map(item => [item.webkitGetAsEntry(), item.getAsFile()]);
  const files = [];
  for (const [entry, file] of items) {
    if (entry?.isDirectory) await collect(entry, files);
    else files.push({ file, path: file.name });
  }
  return files;
}

const fileOf = entry => new Promise((resolve, reject) => entry.file(resolve, reject));

async function collect(directory, files) {
  const reader = directory.createReader();
  const nextEntries = () => new Promise((resolve, reject) => reader.readEntries(resolve, reject));
  for (let entries = await nextEntries(); entries.length > 0; entries = await nextEntries()) {
    for (const entry of entries) {
      if (entry.isDirectory) await collect(entry, files);
      else files.push({ file: await fileOf(entry), path: entry.fullPath.slice(1) });
      if (files.length > MAX_DROPPED_FILES) throw new Error(`Drop at most ${MAX_DROPPED_FILES} files at a time.`);
    }
  }
}
