// Signals, terminates or rewinds the workflows that match the filters. It counts first, and acts on exactly those.
import {
  button, dialog, facts, field, formatNumber, formDialog, h, notice, patch, plural, progress, sentence, toast, userText,
} from '../../ui/index.js';
import { checkedJson, payloadField } from './dialogs.js';
import { filterOf, filterWords } from './filters.js';

// As in BulkApi.
const MAX_SELECTION = 100_000;
const MAX_BATCH = 100;
const MAX_EXAMPLES = 5;

const reasonField = () => field({ label: 'Reason', name: 'reason', hint: 'The histories keep it.' });
const withReason = ({ reason }) => ({ reason: reason.trim() });

const ACTIONS = {
  signal: {
    verb: 'Signal', text: 'Each keeps the signal until its code waits for it.',
    fields: () => [field({ label: 'Name', name: 'name', required: true }), payloadField('Payload')],
    body: ({ name, payload }) => ({ name: name.trim(), payload: checkedJson(payload) }),
  },
  terminate: {
    verb: 'Terminate', danger: true, fields: reasonField, body: withReason,
    text: 'They end at once with all their children. Their code does not run again, so nothing is compensated.',
  },
  rewind: {
    verb: 'Rewind', fields: reasonField, body: withReason,
    text: 'Each goes on from where it has failed, with its failed children. No step that has succeeded runs again.',
  },
};

/** `action` is 'signal', 'terminate' or 'rewind'. */
export async function actOnAll(hub, action, view) {
  const query = { ...view.query };
  const { workflows, withParent } = await count(hub, { ...filterOf(query), action }, view.signal);
  if (workflows.length === 0) {
    toast(`No ${action === 'rewind' ? 'failed' : 'open'} workflow matches.`);
    return;
  }
  const { verb, text, danger, fields, body } = ACTIONS[action];
  const question = `${verb} ${plural(workflows.length, 'workflow')}`;
  const conditions = filterWords(query).map(([label, value]) => [label, userText(value)]);
  const bar = h('div');
  const report = { sent: 0, done: 0, skipped: 0, refused: 0, skippedExamples: [], refusedExamples: [] };
  await formDialog({
    title: `${question}?`, submit: question, danger,
    fields: [
      h('p', text),
      conditions.length > 0 ? facts(conditions)
        : notice({ tone: 'warn' }, `These are all ${action === 'rewind' ? 'failed' : 'open'} workflows of the hub.`),
      withParent > 0 && h('p', `${plural(withParent, 'failed child', 'failed children')} will be left to their parents.`),
      fields(), bar,
    ],
    // After a failure the button goes on with the batch that has failed. The node skips what that has done.
    async onsubmit(values, element) {
      const rest = body(values);
      while (report.sent < workflows.length && element.open) {
        const batch = workflows.slice(report.sent, report.sent + MAX_BATCH);
        report.unsure = batch.length;
        const answer = await hub.actOn(action, query.status, { workflows: batch, ...rest }).catch(error => {
          if (error.status >= 400 && error.status < 500) report.unsure = 0;
          throw error;
        });
        Object.entries(answer).forEach(([name, value]) => {
          report[name] = Array.isArray(value) ? [...report[name] ?? [], ...value].slice(0, MAX_EXAMPLES) : report[name] + value;
        });
        Object.assign(report, { sent: report.sent + batch.length, unsure: 0 });
        patch(bar, progress({ label: 'Progress', value: report.sent / workflows.length }));
      }
    },
  });
  if (report.sent > 0 || report.unsure > 0) showReport(hub, report, workflows.length);
}

async function count(hub, query, signal) {
  const found = new Map();
  let withParent = 0;
  let marker;
  do {
    const page = await hub.select({ ...query, marker }, signal);
    page.workflows.forEach(one => found.set(one.id, one));
    withParent += page.withParent;
    marker = page.nextMarker;
    if (found.size > MAX_SELECTION) {
      throw new Error(`A selection has at most ${formatNumber(MAX_SELECTION)} workflows. Divide it by the time of creation.`);
    }
  } while (marker);
  return { workflows: [...found.values()], withParent };
}

function showReport(hub, { sent, unsure, done, skipped, refused, skippedExamples, refusedExamples }, all) {
  const examples = (title, tone, some) => some.length > 0 && notice({ tone, title }, h('ul', { class: 'workflow-examples' },
    some.map(({ id, reason }) => h('li', h('a', { href: hub.href(id) }, userText(id)), ': ', userText(sentence(reason))))));
  const element = dialog({
    title: `${formatNumber(done)} done, ${formatNumber(skipped)} skipped, ${formatNumber(refused)} refused`,
    body: [
      done === all && h('p', 'All that were counted are done.'),
      sent < all && notice({ tone: 'warn', title: 'It was cut off' },
        unsure > 0 && `Of ${formatNumber(unsure)} more, some may be done. `, `Not tried: ${formatNumber(all - sent - unsure)}. `,
        'A new count also has those that are done, if they still match.'),
      examples('Skipped, such as', 'info', skippedExamples), examples('Refused, such as', 'warn', refusedExamples),
    ],
    actions: button('OK', { kind: 'primary', onclick: () => element.close() }),
  });
}
