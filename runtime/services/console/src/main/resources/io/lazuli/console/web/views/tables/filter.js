// The form above the entities: conditions to pick, or OData text. The address holds only the text.
import { button, h, notice, segmented, sentence, setChildren, uniqueId } from '../../ui/index.js';
import { OPERATORS, explain, toConditions, toFilter } from './conditions.js';
import { PLACEHOLDERS, PLAIN, select } from './controls.js';
import { TYPES, ValueError } from './values.js';

/** Encoded. The filter travels in the address of a request, together with a continuation token. */
const MAX_FILTER_CHARS = 24_000;
const EXAMPLE = "PartitionKey eq 'shop' and (Price gt 9.5 or Sold ge datetime'2024-12-31T00:00:00Z')";

/** `element.suggest(entities)` offers their properties. `element.refuse(error)` says whether the error was the filter's. */
export function filterForm(view) {
  const filter = view.query.filter ?? '';
  const types = new Map([['PartitionKey', 'String'], ['RowKey', 'String'], ['Timestamp', 'DateTime']]);
  const names = h('datalist', { id: uniqueId() });
  const problem = h('div', { role: 'alert', class: 'filter-problem' });
  const lines = h('div', { class: 'conditions' });
  const text = h('input', { ...PLAIN, class: 'mono', 'aria-label': 'OData filter', placeholder: EXAMPLE, value: filter });
  const add = button('Add condition', { icon: 'plus', kind: 'quiet', small: true, onclick: () => addLine().focusName() });
  const modes = h('div');
  let asText;

  function addLine({ name = '', operator = 'eq', type = 'String', text: value = '' } = {}) {
    const property = h('input', { ...PLAIN, 'aria-label': 'Property', placeholder: 'Property', list: names.id, value: name });
    const comparison = select('Comparison', [...OPERATORS], operator);
    const kind = select('Type', TYPES, type);
    const input = h('input', { ...PLAIN, 'aria-label': 'Value', value });
    const showType = () => { input.placeholder = PLACEHOLDERS[kind.value] || 'Value'; };
    kind.addEventListener('change', showType);
    property.addEventListener('input', () => {
      kind.value = types.get(property.value) ?? kind.value;
      showType();
    });
    showType();
    const remove = button('Remove condition', {
      icon: 'close', iconOnly: true, kind: 'quiet',
      onclick() {
        line.remove();
        add.focus();
      },
    });
    const line = h('div', { class: 'condition', role: 'group', 'aria-label': 'Condition' },
      property, comparison, kind, input, remove);
    line.focusName = () => property.focus();
    line.read = () => ({ name: property.value.trim(), operator: comparison.value, type: kind.value, text: input.value });
    // The line that is offered at first is no condition until it is used.
    line.unused = () => input.value === '' && (property.value.trim() === '' || line.offered);
    line.addEventListener('input', event => { line.offered &&= event.target !== comparison; });
    lines.append(line);
    return line;
  }

  const current = () => (asText ? text.value.trim() : toFilter([...lines.children].filter(l => !l.unused()).map(l => l.read())));

  /** Shows the conditions, or the text if there are none. */
  function show(conditions) {
    asText = !conditions;
    text.hidden = !asText;
    lines.hidden = add.hidden = asText;
    setChildren(lines);
    conditions?.forEach(addLine);
    if (conditions?.length === 0) addLine({ name: 'PartitionKey' }).offered = true;
  }

  function showModes() {
    const options = [{ value: false, label: 'Builder' }, { value: true, label: 'OData' }];
    setChildren(modes, segmented('Form of the filter', options, asText, wanted => {
      const changed = checked(() => {
        text.value = current();
        const conditions = wanted ? undefined : toConditions(text.value);
        if (!wanted && !conditions) throw new ValueError('The builder shows only simple comparisons that are joined by “and”.');
        show(conditions);
      });
      if (changed) return;
      showModes();
      modes.querySelector('[aria-pressed=true]').focus();
    }));
  }

  function checked(action) {
    setChildren(problem);
    try {
      action();
      return true;
    } catch (error) {
      if (!(error instanceof ValueError)) throw error;
      setChildren(problem, notice({ tone: 'bad' }, error.message));
      return false;
    }
  }

  function apply(event) {
    event.preventDefault();
    checked(() => {
      const wanted = current();
      if (encodeURIComponent(wanted).length > MAX_FILTER_CHARS) throw new ValueError('This filter is too long.');
      if (wanted === filter && !view.query.marker) view.reload();
      else view.setQuery({ filter: wanted, marker: null, odata: asText && wanted ? 1 : null });
    });
  }

  const clear = () => view.setQuery({ filter: null, marker: null, odata: null });
  const element = h('form', { class: 'entity-filter', 'aria-label': 'Filter', onsubmit: apply }, lines, text, names, problem,
    h('div', { class: 'row' }, modes, add, h('span', { class: 'spacer' }),
      filter !== '' && button('Clear filter', { kind: 'quiet', onclick: clear }),
      button('Apply', { type: 'submit', icon: 'filter' })));
  element.suggest = entities => {
    entities.forEach(entity => entity.properties.forEach(({ type }, name) => types.has(name) || types.set(name, type)));
    setChildren(names, [...types.keys()].map(value => h('option', { value })));
  };
  element.refuse = error => {
    const found = explain(filter, error);
    if (!found) return false;
    const { position, cause, hint } = found;
    const [wrong] = /^\S+|^/.exec(filter.slice(position));
    setChildren(problem, notice({ tone: 'bad', title: `The filter is not understood at character ${position + 1}` },
      h('p', { class: 'mono filter-echo' }, filter.slice(0, position), h('mark', wrong || ' '),
        filter.slice(position + wrong.length)),
      h('p', sentence(cause), ' ', hint)));
    return true;
  };
  element.suggest([]);
  show(view.query.odata ? undefined : toConditions(filter));
  showModes();
  return element;
}
