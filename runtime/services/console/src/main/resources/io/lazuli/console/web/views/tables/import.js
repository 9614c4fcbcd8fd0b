// The dialog that imports a CSV file: choose it, see what it would do, write it. Nothing is written before the last step.
import {
  button, dialog, dropZone, formatBytes, formatNumber, h, notice, plural, progress, rememberFocus, sentence, setChildren, toast,
} from '../../ui/index.js';
import { countText } from './controls.js';
import { detectLayout } from './csv/layout.js';
import { guessReadings, survey } from './csv/read.js';
import { DELIMITERS, LEGACY_ENCODINGS, detectEncoding, unusualLines } from './csv/records.js';
import { encodingChoice, keyChoice, preview } from './import-preview.js';
import { findExisting, importEntities } from './transfer.js';

/** Gives whether the table may have changed. */
export async function importDialog(table) {
  const body = h('div', { class: 'stack import' });
  const foot = h('div', { class: 'row' });
  const element = dialog({ title: `Import into ${table.name}`, wide: true, body, actions: foot });
  const { signal } = element;
  const cancel = () => button('Cancel', { onclick: () => element.close() });
  let writing;

  function show(content, ...actions) {
    setChildren(body, content);
    setChildren(foot, actions);
    if (!element.contains(document.activeElement)) foot.firstChild.focus();
  }

  function choose(error) {
    show([
      error && h('div', { role: 'alert' }, notice({ tone: 'bad', title: 'Nothing was imported' }, sentence(error.message))),
      dropZone({
        label: 'Drop a CSV file here', hint: 'You see a preview before anything is written.', accept: '.csv,.tsv,.txt,text/csv',
        onfiles: ([{ file }]) => { open(file).catch(failed); },
      }),
      h('p', { class: 'muted small' }, 'The first row names the columns. Two of them become PartitionKey and RowKey. '
        + 'Types come from columns such as Price@type, as Azure Storage Explorer writes them, or else from the values.'),
    ], cancel());
  }

  const failed = error => signal.aborted || choose(error);

  function working(text, ...actions) {
    const bar = progress({ label: text });
    const status = h('p', { role: 'status' }, text);
    show([status, bar], ...actions);
    return { bar, status };
  }

  async function open(file) {
    working(`Reading ${file.name}…`, cancel());
    const encoding = await detectEncoding(file, signal);
    return encoding ? openAs(file, encoding) : askEncoding(file);
  }

  async function askEncoding(file, chosen) {
    const choice = encodingChoice(file.name, await unusualLines(file, signal), chosen);
    show(choice, cancel(), button('Continue', { kind: 'primary', onclick: () => { openAs(file, choice.read()).catch(failed); } }));
  }

  async function openAs(file, encoding) {
    const layout = await detectLayout(file, encoding);
    if (layout.partitionKey >= 0 && layout.rowKey >= 0) return check(file, layout, true);
    const keys = keyChoice(layout);
    return show([describe(file, layout), keys], cancel(), button('Continue', {
      kind: 'primary', onclick: () => { check(file, { ...layout, ...keys.read() }, true).catch(failed); },
    }));
  }

  async function check(file, layout, guess) {
    const restoreFocus = rememberFocus(body);
    const { bar } = working(`Checking ${file.name}…`, cancel());
    const step = number => ({ signal, onProgress: readBytes => bar.update((number + readBytes / file.size) / 3) });
    if (guess) layout.readings = await guessReadings(file, layout, step(0));
    const found = await survey(file, layout, step(1));
    const existing = await findExisting(table, found.keys, { signal, onProgress: done => bar.update((2 + done) / 3) });
    const start = button(`Import ${countText(found.entities)}`, {
      kind: 'primary', onclick: () => { writing = write(file, layout, found, choices.method()); },
    });
    const choices = preview(layout, found, existing, {
      onlayout: changes => check(file, { ...layout, ...changes }, false).catch(failed),
      onready: ready => { start.disabled = !ready; },
    });
    show([describe(file, layout), choices], button('Another file', { kind: 'quiet', onclick: () => choose() }),
      LEGACY_ENCODINGS.has(layout.encoding)
        && button('Another encoding', { kind: 'quiet', onclick: () => { askEncoding(file, layout.encoding).catch(failed); } }),
      cancel(), start);
    restoreFocus(body);
  }

  async function write(file, layout, found, method) {
    const stop = new AbortController();
    signal.addEventListener('abort', () => stop.abort());
    const { bar, status } = working('Writing…', button('Stop', { onclick: () => stop.abort() }));
    addEventListener('beforeunload', event => event.preventDefault(), { signal: stop.signal });
    let written = 0;
    const onWritten = count => {
      written += count;
      bar.update(written / found.entities);
      setChildren(status, `Wrote ${formatNumber(written)} of ${countText(found.entities)}…`);
    };
    try {
      await importEntities(table, file, layout, { keys: found.keys, method, signal: stop.signal, onWritten });
      element.close();
      toast(`Imported ${countText(written)}${found.problemCount ? ` and left out ${plural(found.problemCount, 'row')}` : ''}.`);
    } catch (error) {
      const title = `The import ${error.name === 'AbortError' ? 'was stopped' : 'failed'} after ${formatNumber(written)} `
        + `of ${countText(found.entities)}`;
      if (signal.aborted) toast(`${title}.`, { tone: 'warn' });
      show(h('div', { role: 'alert' }, notice({ tone: error.name === 'AbortError' ? 'warn' : 'bad', title },
        error.name !== 'AbortError' && h('p', sentence(error.message)),
        h('p', 'What was written stays. Importing the same file again completes the import and doubles nothing.'))),
      button('Done', { onclick: () => element.close() }));
    } finally {
      stop.abort();
    }
  }

  choose();
  await element.closed;
  await writing;
  return Boolean(writing);
}

const describe = (file, { encoding, delimiter, headerLine }) => h('p', { class: 'wrap' }, h('strong', h('bdi', file.name)), ' ',
  h('span', { class: 'muted small' }, [formatBytes(file.size), encoding, DELIMITERS.get(delimiter),
    headerLine > 1 && `header in line ${headerLine}`].filter(Boolean).join(' · ')));
