import { h, patch } from './dom.js';
import { formatNumber } from './format.js';
import { pager, table } from './table.js';

const PAGE_ROWS = 100;

/**
 * A `table` for a list that the API gives as a whole. It draws one page, whose number is `view.query[param]`.
 * Gives `[table, pager]` for a card, with `update(rows)`.
 */
export function pagedTable(view, { rows = [], param = 'page', ...options }) {
  const grid = table(options);
  const foot = h('div');
  const update = all => {
    const pages = Math.max(1, Math.ceil(all.length / PAGE_ROWS));
    const page = Math.min(pages, Math.max(1, parseInt(view.query[param], 10) || 1));
    const first = (page - 1) * PAGE_ROWS;
    const shown = all.slice(first, first + PAGE_ROWS);
    grid.update(shown);
    patch(foot, pages > 1 && pager(view, {
      param, next: page < pages && String(page + 1),
      summary: `${formatNumber(first + 1)} to ${formatNumber(first + shown.length)} of ${formatNumber(all.length)}`,
    }));
  };
  update(rows);
  return Object.assign([grid, foot], { update });
}
