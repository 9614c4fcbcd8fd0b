/** The inputs for the parameters of reports. An empty one gives no value, so the default or NULL applies. */
import { button, field, h } from '../../ui/index.js';
import { exampleOf } from '../results/sql-editor.js';

const IN_ADDRESS = ':';
const DAY = /^(\d{4}-\d\d-\d\d)?$/;

export const isRequired = ({ defaultValue, optional }) => !optional && (defaultValue ?? null) === null;

/** Values are Maps, since a parameter may be called `constructor`. */
export const valuesIn = query => new Map(Object.entries(query).filter(([key]) => key.startsWith(IN_ADDRESS))
  .map(([key, value]) => [key.slice(IN_ADDRESS.length), value]));

export const asQuery = (parameters, values) =>
  Object.fromEntries(parameters.map(({ name }) => [IN_ADDRESS + name, values.get(name)]));

/** The node refuses names that a report does not have. */
export const valuesFor = ({ parameters }, values) =>
  Object.fromEntries([...values].filter(([name]) => parameters.some(one => one.name === name)));

export const missingIn = ({ parameters }, values) =>
  parameters.filter(one => isRequired(one) && !values.has(one.name)).map(({ name }) => name);

/** Gives the fields, with `read()` for the values that differ from the defaults. */
export function valueFields(parameters, values) {
  const fields = parameters.map(parameter => valueField(parameter, values.get(parameter.name) ?? parameter.defaultValue ?? ''));
  const read = () => new Map(parameters.flatMap(({ name, defaultValue }, i) => {
    const { control } = fields[i];
    control.value ||= defaultValue ?? '';
    return ['', defaultValue].includes(control.value) ? [] : [[name, control.value]];
  }));
  return Object.assign(fields, { read });
}

/** Numbers are typed as text, which keeps their digits. */
function valueField(parameter, value) {
  const { name, type, defaultValue } = parameter;
  const required = isRequired(parameter);
  const hint = [type === 'timestamptz' ? 'time, in UTC or with an offset' : type, !required && !defaultValue && 'optional'];
  const common = { label: name, value, required, hint: hint.filter(Boolean).join(', ') };
  if (type === 'boolean') return field({ ...common, options: [...new Set([defaultValue ?? '', value, 'true', 'false'])] });
  const isDay = type === 'date' && DAY.test(value) && DAY.test(defaultValue ?? '');
  return field({ ...common, type: isDay ? 'date' : 'text', placeholder: exampleOf(type) });
}

/** A form whose values are kept in the address. `apply()` follows each change of them, and finds them in `view.query`. */
export function valuesForm(view, parameters, apply) {
  const fields = valueFields(parameters, valuesIn(view.query));
  return h('form', {
    class: 'card values-form', 'aria-label': 'Parameters',
    onsubmit(event) {
      event.preventDefault();
      view.replaceQuery(asQuery(parameters, fields.read()));
      apply();
    },
  }, fields, button('Run', { type: 'submit', kind: 'primary', icon: 'play' }));
}
