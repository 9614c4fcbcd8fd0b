/** What a query has given: its chart, its rows, and its files. */
import { apiUrl, request } from '../../api.js';
import {
  button, dialog, download, formatDuration, h, loadStyles, notice, patch, sentence, setChildren,
} from '../../ui/index.js';
import { resultGrid } from './grid.js';
import { picture } from './pictures.js';
import { chartOf } from './shape.js';

await loadStyles(new URL('results.css', import.meta.url));

const PAGE_ROWS = 25;
const BRIEF_PAGE_ROWS = 8;

export const cutOffNotice = cutOff => cutOff && notice({ tone: 'warn', title: 'This is cut off' }, sentence(cutOff.message));

export const sourceText = ({ node, standby, tookMillis }) =>
  `${formatDuration(tookMillis)} on ${standby ? `the standby ${node}, which may lag` : `the primary ${node}`}`;

/** For a flush card. `element.show(result)` draws only what has changed. A `brief` one has rows only where no chart fits. */
export function resultView({ label, signal, brief }) {
  const [cut, drawn, rows] = [h('div', { class: 'result-part' }), h('div', { class: 'result-part' }), h('div')];
  const element = h('div', { class: 'result' }, cut, drawn, rows);
  const shown = {};
  const hasChanged = (part, value) => shown[part] !== (shown[part] = JSON.stringify(value));
  let drawing;
  signal.addEventListener('abort', () => drawing?.abort());
  element.show = result => {
    const shape = chartOf(result);
    patch(cut, cutOffNotice(result.cutOff));
    if (hasChanged('shape', shape)) {
      drawing?.abort();
      drawing = new AbortController();
      setChildren(drawn, shape && picture(shape, label, drawing.signal));
    }
    if (hasChanged('columns', result.columns)) {
      setChildren(rows, resultGrid({ label, columns: result.columns, pageRows: brief ? BRIEF_PAGE_ROWS : PAGE_ROWS }));
    }
    rows.hidden = Boolean(brief && shape);
    rows.firstChild.update(rows.hidden ? [] : result.rows);
  };
  return element;
}

/** `body()` gives what is posted to `apiPath`. The node runs the query again, with the limits for files. */
export const downloadButtons = (apiPath, name, body, signal) => [['csv', 'CSV'], ['xlsx', 'xlsx']].map(([format, label]) =>
  button(label, {
    icon: 'download', small: true, 'aria-label': `Download ${label}`,
    async onclick() {
      const response = await request(apiUrl(apiPath, { format }), {
        method: 'POST', signal, headers: { 'Content-Type': 'application/json' }, body: JSON.stringify(body()),
      });
      download(await response.blob(), `${name}.${format}`);
      const cutOff = response.headers.get('Lazuli-Cut-Off');
      if (cutOff) dialog({ title: 'The file is cut off', body: notice({ tone: 'warn' }, sentence(cutOff)) });
    },
  }));
