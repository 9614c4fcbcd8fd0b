/** The update under way step by step, the failure of the last one, and the staged version. */
import { button, card, h, icon, notice, patch, plural, sentence, toast } from '../../ui/index.js';
import { cancelUpdate, discardStaged, resume, swap } from './actions.js';
import { address, deploymentHref } from './parts.js';

const MAX_INSTANCES_SHOWN = 4;
const DOINGS = {
  deploy: 'Updating to', set: 'Updating to', rollback: 'Rolling back, as', stage: 'Staging', swap: 'Swapping to',
  restart: 'Restarting, as',
};

/** Failures that were dismissed in this tab: the time of the version, by deployment. */
const dismissed = new Map();

export function updatePanel(live) {
  const element = h('div', { class: 'stack live-slot', 'aria-live': 'polite' });
  let followed;
  live.watch(() => {
    const { update, versions, staged, current } = live.history;
    const entry = number => versions.find(({ version }) => version === number);
    if (followed && followed !== update?.version) tellEnd(entry(followed), live.history);
    followed = update?.version;
    const last = versions.at(-1);
    patch(element, live.deployment.removing ? [] : update ? progressCard(live, update, entry(update.version) ?? {}) : [
      // A first version stays current when it fails. The instances then tell how it is now.
      last?.outcome === 'failed' && (last.version !== current || current > 1) && dismissed.get(live.name) !== last.atMillis
        && failure(live, last),
      staged && stagedNotice(live),
    ]);
  });
  return element;
}

function tellEnd(entry, { staged }) {
  if (entry?.outcome === 'succeeded') toast(`Version ${entry.version} is ${entry.version === staged ? 'staged' : 'live'}.`);
  if (entry?.outcome === 'cancelled') toast(`Version ${entry.version} is undone.${takenBackText(entry)}`);
}

function takenBackText({ takenBack }) {
  return takenBack ? ` The changes of these settings are taken back: ${takenBack.join(', ')}.` : '';
}

function progressCard(live, update, { cause, outcome, error }) {
  const { version, stage, steps } = update;
  // An update pauses after its step, unless that step has failed.
  const step = update.step + (stage === 'paused' && !error ? 1 : 0);
  const reverting = stage === 'reverting';
  const title = reverting ? `Undoing version ${version}${outcome === 'failed' ? ', which has failed' : ''}`
    : stage === 'paused' ? `The update to version ${version} is paused` : `${DOINGS[cause] ?? DOINGS.deploy} version ${version}`;
  const subtitle = {
    migrating: ['The jobs of before-update are running. ',
      h('a', { href: deploymentHref(live.name, { tab: 'jobs' }) }, 'Show their runs')],
    paused: error ? 'It has failed and cannot be undone. Resume it, or update with a mended package.'
      : `${Math.min(step, steps.length)} of ${plural(steps.length, 'step')} done. It waits for you.`,
    reverting: 'The steps are undone, the last one first.',
    rolling: step < steps.length ? `Step ${step + 1} of ${steps.length}. It goes on if you leave this page.`
      : 'The new version is watched once more.',
  }[stage];
  const actions = live.may('operator') && [
    stage === 'paused' && button('Resume', { icon: 'play', kind: 'primary', onclick: () => resume(live) }),
    !reverting && !error && button('Undo update', { icon: 'undo', onclick: () => void cancelUpdate(live, version) }),
  ];
  return card({ title, subtitle, actions }, h('div', { class: 'stack' },
    error && notice({ tone: 'bad' }, h('span', { class: 'wrap' }, sentence(error))),
    steps.length > 0 && h('ol', { class: 'update-steps' }, steps.map((one, index) => stepItem(one, index, stage, step)))));
}

function stepItem({ instances }, index, stage, step) {
  const [look, symbol, word] = stage === 'migrating' ? ['waiting', 'clock', 'Waiting']
    : index < step ? ['done', 'check', 'Done']
      : stage === 'reverting' ? (index === step ? ['undoing', 'undo', 'Putting back'] : ['waiting', 'minus', 'Old version'])
        : index === step && stage === 'rolling' ? ['active', 'refresh', 'Replacing'] : ['waiting', 'clock', 'Waiting'];
  const more = instances.length - MAX_INSTANCES_SHOWN;
  return h('li', { class: `step-${look}` }, h('div', { class: 'step-state' }, icon(symbol), word),
    h('div', { class: 'muted small wrap' }, instances.slice(0, MAX_INSTANCES_SHOWN).join(', '), more > 0 && ` and ${more} more`));
}

function failure(live, entry) {
  const { version, error, atMillis } = entry;
  const { current, unreleased } = live.history;
  const running = version === current ? 'is kept' : current ? `version ${current} runs` : 'nothing runs';
  const kept = (version === current || version === unreleased) && ' No version has come up yet, so its settings stay.';
  const dismiss = () => {
    dismissed.set(live.name, atMillis);
    live.refresh();
  };
  return notice({
    tone: 'bad', title: `Version ${version} has failed, and ${running}`,
    actions: [button('Show the logs', { small: true, href: deploymentHref(live.name, { tab: 'logs' }) }),
      button('Dismiss', { small: true, onclick: dismiss })],
  }, h('span', { class: 'wrap' }, sentence(error), kept || takenBackText(entry)));
}

function stagedNotice(live) {
  const { staged, stagedRoles } = live.history;
  const ready = live.staged.filter(({ state }) => state === 'Ready').length;
  return notice({
    title: `Version ${staged} is staged`,
    actions: live.may('operator') && [button('Discard', { small: true, onclick: () => void discardStaged(live) }),
      button('Swap', { small: true, kind: 'primary', onclick: () => void swap(live) })],
  }, `${ready} of ${plural(live.staged.length, 'instance')} ready. `,
    live.deployment.stagedPercent && `It has ${live.deployment.stagedPercent}% of the visitors. `,
    stagedRoles.flatMap(role => role.urls).map(url => [address(url), ' ']));
}
