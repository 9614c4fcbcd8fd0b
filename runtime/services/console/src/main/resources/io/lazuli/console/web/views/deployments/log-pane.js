import { formatTime, h } from '../../ui/index.js';

export const MAX_RECORDS = 2000;
const MAX_CHARS = 1 << 20;
const NEAR_END_PIXELS = 40;
const SOURCE_COLORS = 8;

/** In the browser's time zone, with the date unless it is today. */
const shortTime = stamp => formatTime(stamp).replace(formatTime(Date.now()).slice(0, 11), '') + stamp.slice(19, 23);

/**
 * The newest records of a log. It stays at its end unless the reader has scrolled up. `element.add(records)` appends,
 * `element.filter(text)` hides the records without that text, `element.explain(text)` sets what an empty pane says.
 */
export function logPane({ label, withSources }) {
  const lines = h('div');
  const note = h('p', { class: 'log-note muted' });
  // A busy log must not be read out line by line.
  const element = h('div', {
    class: 'log-pane mono', role: 'log', 'aria-live': 'off', 'aria-label': label, tabindex: 0,
  }, lines, note);
  const kept = [];
  const colors = new Map();
  let chars = 0;
  let wanted = '';
  let whyEmpty = 'Loading…';
  let atEnd = true;

  function line({ stamp, level, text, source }) {
    if (!colors.has(source)) colors.set(source, `var(--series-${colors.size % SOURCE_COLORS + 1})`);
    return h('div', { class: ['log-line', `level-${level.toLowerCase()}`] },
      stamp && h('time', { datetime: stamp, title: formatTime(stamp) }, shortTime(stamp)),
      withSources && h('span', { class: 'log-source', style: { 'border-color': colors.get(source) } }, source),
      h('span', { class: 'log-text' }, !['', 'OUT', 'GAP'].includes(level) && h('span', { class: 'log-level' }, `${level} `),
        h('bdi', text)));
  }

  function settle() {
    for (const record of kept) {
      const hidden = !record.searched.includes(wanted);
      if (record.line.hidden !== hidden) record.line.hidden = hidden;
    }
    note.hidden = kept.some(record => !record.line.hidden);
    note.textContent = kept.length > 0 ? 'No line matches the filter.' : whyEmpty;
    if (atEnd) element.scrollTop = element.scrollHeight;
  }

  element.add = records => {
    if (records.length === 0) return;
    for (const record of records.slice(-MAX_RECORDS)) {
      const searched = `${record.source ?? ''} ${record.level} ${record.text}`.toLowerCase();
      kept.push({ searched, line: lines.appendChild(line(record)) });
      chars += searched.length;
    }
    while (kept.length > MAX_RECORDS || chars > MAX_CHARS && kept.length > 1) {
      const oldest = kept.shift();
      chars -= oldest.searched.length;
      oldest.line.remove();
    }
    settle();
  };
  element.filter = text => {
    wanted = text.trim().toLowerCase();
    element.toEnd();
  };
  element.toEnd = () => {
    atEnd = true;
    settle();
  };
  element.explain = text => {
    whyEmpty = text;
    if (kept.length === 0) settle();
  };
  element.addEventListener('scroll', () => {
    atEnd = element.scrollHeight - element.scrollTop - element.clientHeight < NEAR_END_PIXELS;
  });
  settle();
  return element;
}
