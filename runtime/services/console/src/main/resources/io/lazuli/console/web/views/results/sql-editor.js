/** A field for SQL, and below it a line for each parameter that the SQL names. */
import { field, h } from '../../ui/index.js';
import { placeholders } from './placeholders.js';

/** The types of parameters, each with a value that shows how it is written. */
const EXAMPLES = {
  text: '', integer: '42', bigint: '42', numeric: '19.99', boolean: 'true', date: '2026-03-01', timestamp: '2026-03-01 14:05',
  timestamptz: '2026-03-01 14:05+01', interval: '7 days', uuid: '',
};

export const exampleOf = type => EXAMPLES[type] ? `e.g. ${EXAMPLES[type]}` : '';

/**
 * `element.read()` gives { sql, parameters: [{ name, type, defaultValue, optional }] }. For a `report` the values are defaults.
 * `run` is called by Ctrl+Enter.
 */
export function sqlEditor({ sql = '', parameters = [] }, { report, run }) {
  const lines = new Map(parameters.map(parameter => [parameter.name, parameterLine(parameter, report)]));
  const list = h('div', { class: 'parameter-lines', role: 'group', 'aria-label': 'Parameters' });
  const follow = () => list.replaceChildren(...placeholders(text.control.value).map(name => {
    if (!lines.has(name)) lines.set(name, parameterLine({ name, type: 'text' }, report));
    return lines.get(name);
  }));
  const text = field({
    label: 'SQL', type: 'textarea', value: sql, required: true, class: 'mono sql-text', oninput: follow,
    placeholder: 'select * from orders where placed >= :since',
    hint: ['One statement that only reads. ', h('code', ':name'), ' is a parameter.',
      h('span', { class: 'hide-on-phone' }, ' Ctrl+Enter runs it.')],
  });
  follow();
  const element = h('div', {
    class: 'stack',
    onkeydown(event) {
      if (event.key !== 'Enter' || !event.ctrlKey && !event.metaKey) return;
      event.preventDefault();
      run();
    },
  }, text, list);
  element.read = () => ({ sql: text.control.value, parameters: [...list.children].map(line => line.read()) });
  return element;
}

function parameterLine({ name, type, defaultValue, optional }, report) {
  const of = label => ({ label, 'aria-label': `${label} of ${name}` });
  const showExample = () => { value.control.placeholder = exampleOf(kind.control.value); };
  const kind = field({ ...of('Type'), options: Object.keys(EXAMPLES), value: type, onchange: showExample });
  const value = field({ ...of(report ? 'Default' : 'Value'), value: defaultValue ?? '' });
  const mayLack = field({ label: 'Optional', 'aria-label': `Optional: ${name}`, type: 'checkbox', checked: optional });
  showExample();
  return Object.assign(h('div', { class: 'parameter-line' }, h('code', `:${name}`), kind, value, report && mayLack), {
    read: () => ({
      name, type: kind.control.value, defaultValue: value.control.value || (defaultValue === '' ? '' : null),
      optional: report ? mayLack.control.checked : !value.control.value,
    }),
  });
}

/** What the node runs. An empty value is NULL. */
export const queryOf = ({ sql, parameters }) =>
  ({ sql, parameters: parameters.map(({ name, type, defaultValue }) => ({ name, type, value: defaultValue })) });
