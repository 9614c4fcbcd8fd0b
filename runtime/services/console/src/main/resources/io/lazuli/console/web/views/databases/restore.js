/** The dialogs that make a new database of an archive. Each gives its name, unless it was closed before the end. */
import { refreshAccess } from '../../access.js';
import { api, path } from '../../api.js';
import {
  field, formatBytes, formatRelative, formDialog, h, patch, progress, setChildren, toast,
} from '../../ui/index.js';
import { checkedName, NAME_RULE, newRequestId } from './dialogs.js';
import { clockText, momentText, readMoment, ZONES } from './moment.js';
import { databaseHref } from './parts.js';
import { lastSecond, rangeList, whyNotAt } from './ranges.js';

const ASK_AGAIN_MILLIS = 1000;
const MAX_LOST_ANSWERS = 40;
/** What a step is called, and the part of the bar at which it begins and ends. */
const STEPS = {
  waiting: ['Waiting for the archive', 0.02, 0.02], fetching: ['Fetching the archive', 0.05, 0.7],
  replaying: ['Replaying changes', 0.7, 0.85], starting: ['Starting the database', 0.9, 0.9], done: ['Done', 1, 1],
};

export function restoreDatabase(archive) {
  const { database, ranges, deletedAtMillis } = archive;
  const zone = () => ZONES[zoneField.control.value];
  const read = () => readMoment(time.control.value, zone());
  const [echo, known] = [h('div', { class: 'hint', role: 'status' }), h('div')];
  const explain = () => {
    const { millis, problem } = read();
    const outside = problem ?? whyNotAt(millis, archive);
    patch(echo, !problem && ['That is ', h('strong', momentText(millis, ZONES.utc)), `, ${formatRelative(millis)}. `],
      outside && h('span', { class: 'tone-bad' }, outside));
    patch(known, rangeList(ranges, zone()));
  };
  const time = field({
    label: 'Time', name: 'time', required: true, autofocus: true, oninput: explain,
    value: clockText(lastSecond(ranges.at(-1)), ZONES.local),
  });
  const zoneField = field({
    label: 'Time zone', onchange: explain, options: [
      { value: 'local', label: `Yours: ${Intl.DateTimeFormat().resolvedOptions().timeZone}` }, { value: 'utc', label: 'UTC' }],
  });
  explain();
  return makeDatabase(archive, {
    title: `Restore ${database}`, submit: 'Restore', name: deletedAtMillis > 0 ? database : `${database}-before`,
    fields: [
      h('p', 'This makes a new database with all that was committed until a time.', !deletedAtMillis && ' The original stays.'),
      known, h('div', { class: 'moment-fields' }, time, zoneField, echo),
    ],
    toMillis() {
      const { millis, problem } = read();
      if (problem) throw new Error(problem);
      return millis;
    },
  });
}

export const copyDatabase = archive => makeDatabase(archive, {
  title: `Copy ${archive.database}`, submit: 'Copy', name: `${archive.database}-copy`, toMillis: () => undefined,
  fields: h('p', `This makes a new database with all that ${archive.database} has now. The two stay independent.`),
});

async function makeDatabase({ database: from, project }, { name: proposed, fields, toMillis, ...texts }) {
  const inputs = h('fieldset', { class: 'stack plain-fieldset' }, fields, field({
    label: 'Name of the new database', name: 'name', required: true, value: proposed,
    hint: `${NAME_RULE} It gets passwords of its own.`,
  }));
  const status = h('div', { class: 'restore-status', hidden: true });
  let attempt;
  return await formDialog({
    ...texts, fields: [inputs, status],
    async onsubmit(values, element) {
      const [name, query] = [checkedName(values.name), { from, project, toMillis: toMillis() }];
      // After a lost answer, the same wish goes on with the same restore.
      const wish = JSON.stringify([name, query]);
      if (attempt?.wish !== wish) attempt = { wish, requestId: newRequestId() };
      element.querySelector('[type=submit]').focus();
      [inputs.disabled, status.hidden] = [true, false];
      try {
        await follow(name, { ...query, requestId: attempt.requestId }, progressIn(status));
      } catch (error) {
        if (!isLost(error)) attempt = undefined;
        throw error;
      } finally {
        [inputs.disabled, status.hidden] = [false, true];
      }
      await refreshAccess();
      toast(['The database ', h('a', { href: databaseHref(name) }, name), ' is ready.']);
      return element.open && name;
    },
  });
}

const isLost = error => error.status === 0 || error.status === 503;

async function follow(name, query, show) {
  for (let lost = 0; ;) {
    try {
      const state = await api.put(path`/databases/${name}/restore`, undefined, { query });
      if (state.step === 'done') return;
      show(state);
      lost = 0;
    } catch (error) {
      if (!isLost(error) || ++lost > MAX_LOST_ANSWERS) throw error;
    }
    await new Promise(done => setTimeout(done, ASK_AGAIN_MILLIS));
  }
}

function progressIn(element) {
  const [bar, step, bytes] = [progress({ label: 'Progress' }), h('strong', { role: 'status' }), h('span', { class: 'muted' })];
  const show = ({ step: name, doneBytes, totalBytes }) => {
    const [text, begin, end] = STEPS[name] ?? STEPS.waiting;
    bar.update(begin + (end - begin) * (totalBytes > 0 ? doneBytes / totalBytes : 0));
    patch(step, text);
    patch(bytes, totalBytes > 0 && `${formatBytes(doneBytes)} of ${formatBytes(totalBytes)}`);
  };
  setChildren(element, h('div', { class: 'row' }, step, h('span', { class: 'spacer' }), bytes), bar,
    h('div', { class: 'hint' }, 'It goes on if you close this dialog. Keep the tab open.'));
  show({ step: 'waiting' });
  element.scrollIntoView({ block: 'nearest' });
  return show;
}
