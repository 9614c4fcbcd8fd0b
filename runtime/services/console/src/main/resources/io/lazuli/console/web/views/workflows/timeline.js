// The entries of a workflow, each with a bar for its time. An entry opens to its input, result and attempts.
import { badge, facts, formatDuration, formatNumber, formatTime, h, icon, patch, plural, userText } from '../../ui/index.js';
import { entityLink, workflowLink } from './parts.js';
import { timeScale } from './scale.js';

const KINDS = {
  started: ['Started', 'play'], step: ['Step', 'settings'], child: ['Child', 'workflow'], timer: ['Timer', 'clock'],
  signal: ['Signal', 'signal'], sent: ['Sent signal', 'signal'], suspended: ['Suspended', 'pause'], resumed: ['Resumed', 'play'],
  rewound: ['Rewound', 'undo'], limit: ['Passed a limit, and compensates', 'warn'], ended: ['Ended', 'stop'],
  call: ['Call', 'layers'], lock: ['Lock', 'lock'], unlock: ['Unlock', 'key'],
};
const TONES = { open: 'info', done: 'ok', failed: 'bad' };
const INPUT_LABELS = {
  signal: 'Payload', sent: 'Payload', suspended: 'Reason', resumed: 'Reason', rewound: 'Reason', limit: 'Limit',
};
const OPEN_WORDS = { timer: 'Waiting', lock: 'Waiting', signal: 'In the inbox' };
const MAX_PREVIEW_CHARS = 200;
/** More marks would hide the bars. */
const MAX_MARKED_FOLDS = 12;

export const payloadBlock = (text, label) =>
  h('pre', { class: 'code workflow-payload', tabindex: 0, role: 'group', 'aria-label': label }, text);

const errorText = ({ type, message }) => [type, message].filter(Boolean).join(': ');

/** Many traces begin with the error. */
const traceText = failure => [
  !failure.stackTrace?.startsWith(errorText(failure)) && errorText(failure), failure.stackTrace,
  failure.cause && `Caused by ${traceText(failure.cause)}`,
].filter(Boolean).join('\n');

export const failureBlock = failure => payloadBlock(traceText(failure), 'Failure');

/** An element with `update(run)`. What is open or selected stays so. */
export function timeline(hub) {
  const list = h('ol', { class: 'timeline' });
  const note = h('p', { class: 'timeline-note small muted' });
  const element = h('div', note, list);
  let lines = new Map();
  element.update = run => {
    const lastMillis = run.completedMillis ?? Math.max(Date.now(), run.updatedMillis);
    const spanOf = part => ({ from: part.startMillis, to: Math.max(part.startMillis, part.endMillis ?? lastMillis) });
    const scale = timeScale(run.timeline.flatMap(entry =>
      bars(entry).map(([part]) => ({ ...spanOf(part), busy: works(entry) }))));
    const percent = share => `${(100 * share).toFixed(1)}%`;
    const place = ({ from, to }) => ({ left: percent(scale.at(from)), width: percent(scale.at(to) - scale.at(from)) });
    const marks = () => scale.folds.length <= MAX_MARKED_FOLDS && scale.folds.map(fold => h('b', { style: place(fold) }));
    const longest = Math.max(...scale.folds.map(({ from, to }) => to - from));
    patch(note, scale.folds.length > 0 && (scale.folds.length === 1 ? `A wait of ${formatDuration(longest)} is drawn shorter.`
      : `${scale.folds.length} waits of up to ${formatDuration(longest)} are drawn shorter.`));
    const before = lines;
    lines = new Map();
    for (const entry of run.timeline) {
      let key = [run.executionId, entry.kind, entry.startMillis, entry.name].join();
      while (lines.has(key)) key += '+';
      const line = before.get(key) ?? newLine();
      patch(line.head, head(entry));
      patch(line.bars, bars(entry).map(([part, tone]) => h('i', { class: `tone-${tone}`, style: place(spanOf(part)) })),
        marks());
      patch(line.body, body(hub, entry));
      lines.set(key, line);
    }
    before.forEach((line, key) => lines.has(key) || line.item.remove());
    [...lines.values()].forEach(({ item }, index) => {
      if (list.children[index] !== item) list.insertBefore(item, list.children[index] ?? null);
    });
  };
  return element;
}

function newLine() {
  const parts = { head: h('span', { class: 'timeline-head' }), bars: h('span', { class: 'timeline-bars' }), body: h('div') };
  return { ...parts, item: h('li', h('details', h('summary', parts.head, parts.bars), parts.body)) };
}

const works = entry => entry.attemptCount > 0 || entry.kind === 'call';

const lasts = entry => works(entry) || ['timer', 'lock'].includes(entry.kind);

const toneOf = entry => entry.kind === 'limit' ? 'warn'
  : (entry.state !== 'done' || works(entry)) && TONES[entry.state] || 'neutral';

function head(entry) {
  const [label, symbol] = KINDS[entry.kind] ?? [entry.kind];
  const outcome = entry.failure ? errorText(entry.failure) : entry.result;
  const preview = entry.kind === 'timer' ? `for ${formatTime(entry.fireAtMillis)}`
    : [entry.entityIds?.join(', '), entry.workflowId ?? entry.input, outcome && `→ ${outcome}`]
      .filter(Boolean).map(text => text.slice(0, MAX_PREVIEW_CHARS)).join(' ');
  const state = {
    open: OPEN_WORDS[entry.kind] ?? 'Open', failed: entry.kind !== 'ended' && 'Failed', dropped: 'Dropped',
  }[entry.state];
  return [
    h('span', { class: ['timeline-icon', `tone-${toneOf(entry)}`] }, icon(symbol)),
    h('span', { class: 'timeline-text' },
      h('span', { class: 'row' }, h('span', { class: 'muted' }, label), entry.name && h('strong', userText(entry.name)),
        state && badge(state, toneOf(entry)), entry.attemptCount > 1 && badge(plural(entry.attemptCount, 'attempt'), 'warn')),
      preview && h('span', { class: 'truncate small muted mono' }, h('bdi', preview))),
    h('span', { class: 'num small muted' }, shortTime(entry.startMillis), h('br'), lasts(entry) && took(entry)),
  ];
}

/** Without the date if that is today's. */
const shortTime = millis => formatTime(millis).replace(`${formatTime(Date.now()).split(' ')[0]} `, '');

const took = part => part.endMillis === undefined ? '' : formatDuration(Math.max(0, part.endMillis - part.startMillis));

/** One for each attempt. */
const bars = entry => entry.attempts.length === 0 ? [[entry, toneOf(entry)]]
  : entry.attempts.map(attempt => [attempt, attempt.error === undefined ? toneOf(entry) : 'bad']);

function body(hub, entry) {
  const first = entry.attemptCount - entry.attempts.length + 1;
  const attempt = (one, index) => h('div', `${formatNumber(first + index)}. ${formatTime(one.startMillis)} `,
    h('span', { class: 'muted' }, took(one)), one.error && h('div', { class: 'tone-bad' }, userText(one.error)));
  const inputLabel = INPUT_LABELS[entry.kind] ?? 'Input';
  return facts([
    [lasts(entry) ? 'Began' : 'Time', formatTime(entry.startMillis)],
    entry.fireAtMillis && ['Due', formatTime(entry.fireAtMillis)],
    lasts(entry) && entry.endMillis && ['Ended', formatTime(entry.endMillis)],
    entry.workflowId && ['Workflow', workflowLink(hub, entry.workflowId)],
    entry.entityIds
      && [entry.entityIds.length === 1 ? 'Entity' : 'Entities', entry.entityIds.map(id => h('div', entityLink(hub, id)))],
    entry.input !== undefined && [inputLabel, payloadBlock(entry.input, inputLabel)],
    entry.result !== undefined && ['Result', payloadBlock(entry.result, 'Result')],
    entry.failure && ['Failure', failureBlock(entry.failure)],
    entry.attemptCount > 1 && ['Attempts', entry.attempts.map(attempt)],
    entry.shortened && ['Note', 'Long texts are shortened here. The saved history has them whole.'],
  ]);
}
