/** The statements that have taken the most time. */
import { api, path } from '../../api.js';
import {
  button, card, emptyState, formatDuration, formatNumber, h, loaded, segmented, sentence, table,
} from '../../ui/index.js';
import { cellContent } from '../results/cells.js';
import { openTab } from './header.js';

const RANKINGS = [{ value: 'total', label: 'Total' }, { value: 'mean', label: 'Mean' }, { value: 'max', label: 'Longest' }];

export async function showStatements(view) {
  const { signal, params: { name } } = view;
  const ranking = () => RANKINGS.find(({ value }) => value === view.query.by)?.value ?? 'total';
  await openTab(view, 'statements');
  const list = loaded(async () => {
    const by = ranking();
    return statementTable(await api.get(path`/databases/${name}/statements`, { query: { by }, signal }), by);
  });
  view.root.append(card({
    title: 'Slowest statements', subtitle: 'As the primary has counted them. $1 and so on stand for values.', flush: true,
    actions: [
      segmented('Ranked by the time', RANKINGS, ranking(), by => {
        view.replaceQuery({ by });
        list.reload();
      }),
      button('Refresh', { icon: 'refresh', iconOnly: true, onclick: () => list.reload() }),
    ],
  }, list));
}

const statementTable = ({ statements, problem }, by) => table({
  label: 'Slowest statements', rows: statements,
  empty: problem ? emptyState({ icon: 'clock', title: 'There are no figures', text: sentence(problem) }) : 'No statements yet',
  columns: [
    { title: 'Statement', class: 'statement', cell: ({ sql }) => cellContent(sql, { name: 'the statement', characters: 160 }) },
    ...RANKINGS.map(({ value, label }) => ({
      title: label, align: 'right', cell: row => h(value === by ? 'strong' : 'span', formatDuration(row[`${value}Millis`])),
    })),
    { title: 'Calls', align: 'right', cell: ({ calls }) => formatNumber(calls) },
    { title: 'Rows', align: 'right', cell: ({ rows }) => formatNumber(rows) },
  ],
});
