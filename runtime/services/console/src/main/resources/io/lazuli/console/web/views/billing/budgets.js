import { chosenProject, may, mayInCloud, projectsWith } from '../../access.js';
import { api, path } from '../../api.js';
import { href } from '../../links.js';
import {
  badge, button, card, confirmDestroy, emptyState, field, formDialog, h, progress, toast, userText,
} from '../../ui/index.js';
import { pagedTable } from '../../ui/paged-table.js';
import { decimal, money, share } from './report.js';

const FULL_PERCENT = 100;

/** The projects in which the user may create a budget; '' stands for the cloud. */
const homes = () => [...mayInCloud('owner') ? [''] : [], ...projectsWith('owner')];

const whom = ({ scope, project }) => project ? `${scope || 'All'} in project ${project}` : scope || 'The whole cloud';

export async function budgetsTab(view) {
  const { budgets } = await api.get('/budgets', { signal: view.signal });
  const action = (label, budget, onclick) =>
    button(label, { small: true, kind: 'quiet', 'aria-label': `${label} ${budget.name}`, onclick: () => onclick(view, budget) });
  return card({
    title: 'Budgets', subtitle: 'An amount for each month. A budget warns, and can stop deployments.', flush: true,
    actions: homes().length > 0
      && button('New budget', { icon: 'plus', kind: 'primary', onclick: () => edit(view, {}, budgets) }),
  }, pagedTable(view, {
    label: 'Budgets', rows: budgets,
    empty: emptyState({
      icon: 'bill', title: 'No budgets', text: 'Set one for the whole cloud, one owner, or all owners with a tag.',
    }),
    columns: [
      {
        title: 'Budget', class: 'budget-name',
        cell: budget => [userText(budget.name), h('div', { class: 'small' }, h('a', {
          href: href(['bills'], { for: budget.scope || (budget.project && `project/${budget.project}`) }),
        }, userText(whom(budget))))],
      },
      { title: 'Spent', class: 'share', cell: spent },
      { title: 'Forecast', align: 'right', cell: ({ forecast }) => decimal(forecast) },
      { title: 'State', cell: budget => h('div', state(budget), h('div', { class: 'muted small wrap' }, rules(budget))) },
      {
        actions: true,
        cell: budget => may('owner', budget.project ? `project/${budget.project}` : 'cloud') && [
          budget.stopping && action('Resume', budget, resume), action('Edit', budget, edit), action('Remove', budget, remove)],
      },
    ],
  }));
}

const tone = ({ reachedPercent }) => reachedPercent >= FULL_PERCENT ? 'bad' : reachedPercent > 0 ? 'warn' : 'ok';

const spent = budget => h('div', { class: 'budget-spent' },
  `${decimal(budget.spent)} of ${money(budget.amount, budget.currency)}`,
  progress({ label: `Spent of ${budget.name}`, value: share(budget.spent, budget.amount), tone: tone(budget) }));

function state(budget) {
  if (budget.stopping) return badge('Keeps deployments stopped', 'bad');
  if (budget.reachedPercent > 0) return badge(`Reached ${budget.reachedPercent}%`, tone(budget));
  if (budget.text) return badge('No effect', 'warn');
  return share(budget.forecast, budget.amount) > 1 ? badge('Forecast is above it', 'warn') : badge('Within the amount', 'ok');
}

function rules({ text, reachedPercent, warnAt, stop, resumed, webhookHost }) {
  if (text && reachedPercent === 0) return text;
  return `Warns at ${warnAt.map(percent => `${percent}%`).join(', ')}${webhookHost && ` and tells ${webhookHost}`}.`
    + (!stop ? '' : resumed ? ' Stops nothing more this month.' : ' Stops deployments at 100%.');
}

async function edit(view, budget, others = []) {
  const saved = await formDialog({
    title: budget.name ? `Edit ${budget.name}` : 'New budget',
    fields: [
      !budget.name && field({ label: 'Name', name: 'name', required: true, hint: 'Lower-case letters, digits and hyphens.' }),
      !budget.name && field({
        label: 'Belongs to', name: 'project', value: homes().includes(chosenProject()) ? chosenProject() : homes()[0],
        options: homes().map(value => ({ value, label: value ? `Project ${value}` : 'The cloud' })),
        hint: 'The budget of a project counts and stops only what that project owns.',
      }),
      field({ label: 'Amount for each month', name: 'amount', value: budget.amount, required: true, inputmode: 'decimal',
        hint: 'In the currency of the prices, such as 200 or 49.50.' }),
      field({ label: 'For', name: 'scope', value: budget.scope, placeholder: 'Everything',
        hint: 'deployment/NAME, account/NAME, database/NAME, project/NAME, or a tag such as team=shop.' }),
      field({ label: 'Warn at these percentages', name: 'warnAt', value: budget.warnAt?.join(', ') ?? '80, 100' }),
      field({ label: 'Webhook (optional)', name: 'webhook', inputmode: 'url',
        hint: budget.webhookHost ? `Leave it empty to keep the one at ${budget.webhookHost}.`
          : 'This URL gets each warning as a POST.' }),
      budget.webhookHost && field({ label: 'Remove the webhook', name: 'unhook', type: 'checkbox' }),
      field({ label: 'Stop its deployments at 100%', name: 'stop', type: 'checkbox', checked: budget.stop,
        hint: 'Their roles are scaled to 0. Data stay.' }),
    ],
    async onsubmit(values) {
      const name = budget.name ?? values.name.trim();
      const scope = values.scope.trim();
      if (others.some(other => other.name === name)) throw new Error(`There is a budget ${name} already.`);
      // What is left out stays as it is.
      await api.post(path`/budgets/${name}`, {
        amount: values.amount.trim(), scope: scope === (budget.scope ?? '') ? undefined : scope, stop: values.stop,
        warnAt: values.warnAt.split(/[\s,%]+/).filter(Boolean), webhook: values.unhook ? '' : values.webhook.trim() || undefined,
      }, { query: { project: (budget.name ? budget.project : values.project) || null } });
    },
  });
  if (saved) done(view, 'The budget is saved.');
}

async function resume(view, { name }) {
  const resumed = await formDialog({
    title: `Resume ${name}?`, submit: 'Resume',
    fields: h('p', 'What only this budget has stopped starts again. ',
      'It stops nothing more until the next month, or until you change it.'),
    onsubmit: () => api.post(path`/budgets/${name}/resume`, {}),
  });
  if (resumed) done(view, 'The deployments start at the next check.');
}

async function remove(view, { name }) {
  const removed = await confirmDestroy({
    title: 'Remove this budget?', names: [name], submit: 'Remove',
    text: 'Its warnings end, and what only it has stopped starts again.',
    recovery: 'You can set it up again. Usage and bills stay.', action: () => api.delete(path`/budgets/${name}`),
  });
  if (removed) done(view, 'The budget is removed.');
}

function done(view, message) {
  toast(message);
  view.reload();
}
