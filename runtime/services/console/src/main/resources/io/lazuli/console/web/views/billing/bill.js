/** The bill of a month. It computes no amounts: lines, subtotals and the total are the API's decimals. */
import { DEFAULT_PROJECT } from '../../access.js';
import { api } from '../../api.js';
import { href } from '../../links.js';
import { button, card, emptyState, h, progress, stat, stats, userText } from '../../ui/index.js';
import { pagedTable } from '../../ui/paged-table.js';
import {
  decimal, groupKind, groupLink, groupName, money, monthName, reportQuery, reportToolbar, share, tagKeys,
} from './report.js';

export async function billTab(view) {
  const { signal } = view;
  const [bill, keys] = await Promise.all([api.get('/bill', { query: reportQuery(view), signal }), tagKeys(signal)]);
  const groups = bill.groups.toSorted((a, b) => Number(b.total) - Number(a.total));
  return [
    reportToolbar(view, { month: bill.month, keys }, button('Show the usage', {
      icon: 'chart', href: href(['usage'], reportQuery(view)),
    })),
    totals(bill),
    ...groups.length > 0 ? [groupsCard(view, bill, groups), linesCard(view, bill, groups.flatMap(group => group.lines))]
      : [card({}, emptyState({ icon: 'bill', title: `No charges in ${monthName(bill.month)}`, text: 'Nothing was counted.' }))],
  ];
}

const totals = ({ estimate, total, forecast, currency, asOf }) => stats(
  stat({
    label: estimate ? 'Estimate' : 'Final bill', value: money(total, currency),
    hint: forecast ? `Usage until ${asOf.slice(0, 16).replace('T', ' ')} UTC`
      : estimate ? 'It becomes final one day after the end of its month' : 'It does not change any more',
  }),
  forecast && stat({
    label: 'Forecast', value: money(forecast, currency), hint: 'For the month, if usage goes on as in the last 24 hours',
  }));

const groupsCard = (view, { by, total, forecast, currency }, rows) => card(
  { title: `By ${groupKind(view, by).toLowerCase()}`, flush: true },
  pagedTable(view, {
    label: 'Subtotals', rows,
    columns: [
      { title: groupKind(view, by), cell: ({ name }) => groupLink(name, by) },
      {
        title: 'Share', class: 'share', hideOnPhone: true,
        cell: group => progress({ label: `Share of ${groupName(group.name, by)}`, value: share(group.total, total) }),
      },
      { title: `Amount (${currency})`, align: 'right', cell: group => decimal(group.total) },
      ...forecast ? [{ title: `Forecast (${currency})`, align: 'right', cell: group => decimal(group.forecast ?? '–') }] : [],
    ],
  }));

const linesCard = (view, { currency }, rows) => card({ title: 'Lines', flush: true }, pagedTable(view, {
  label: 'Lines of the bill', rows, param: 'lines',
  columns: [
    { title: 'Owner', cell: ({ owner }) => userText(owner) },
    ...rows.some(line => line.project) ? [{ title: 'Project', cell: ({ project }) => project ?? DEFAULT_PROJECT }] : [],
    { title: 'Item', class: 'wide', cell: ({ item, from }) => from.endsWith('-01') ? item : `${item}, from ${from}` },
    { title: 'Quantity', align: 'right', cell: ({ quantity }) => decimal(quantity) },
    {
      title: 'Price', class: 'nowrap',
      cell: ({ price, per, unit }) =>
        h('span', decimal(price), h('span', { class: 'muted' }, ` per ${per === 1 ? unit : `${decimal(String(per))} ${unit}s`}`)),
    },
    { title: `Amount (${currency})`, align: 'right', cell: ({ amount }) => decimal(amount) },
  ],
}));
