import { debounce, h, uniqueId } from './dom.js';
import { icon } from './icons.js';
import { readingsOf, twoWays } from './numbers.js';

/**
 * A labelled control: field({ label, name, value, hint, type, required, ... }). `type` is that of an input, or 'textarea';
 * `options` (strings or { value, label }) make it a select. Other options are attributes. `element.control` is the control.
 */
export function field({ label, hint, type = 'text', options, mono, ...attributes }) {
  const id = uniqueId();
  const common = { id, class: mono && 'mono', 'aria-describedby': hint ? `${id}-hint` : null, ...attributes };
  const typed = { autocomplete: 'off', autocapitalize: 'off', spellcheck: 'false' };
  const control = options
    ? h('select', common, options.map(option => h('option', { value: option.value ?? option }, option.label ?? option)))
    : type === 'textarea' ? h('textarea', { rows: 5, ...typed, ...common })
      : type === 'number' ? numberInput({ ...typed, ...common }) : h('input', { type, ...typed, ...common });
  const name = h('label', { for: id }, label);
  const element = h('div', { class: ['field', type === 'checkbox' && 'check'] },
    type === 'checkbox' ? [control, name] : [name, control],
    hint && h('div', { class: 'hint', id: `${id}-hint` }, hint));
  return Object.assign(element, { control });
}

/**
 * Takes `min`, `max` and `step` (1 or 'any'). `control.plainValue` is the number as JavaScript spells it, or ''. A browser's own
 * input for numbers drops what its language does not expect, and so makes 15 of 1,5.
 */
function numberInput({ min = -Infinity, max = Infinity, step, ...attributes }) {
  const control = h('input', { type: 'text', inputmode: step === 'any' ? 'decimal' : 'numeric', ...attributes });
  const given = control.value;
  const check = () => {
    const text = control.value.trim();
    const readings = readingsOf(text, text === given ? ['.'] : undefined);
    const number = Number(readings[0]);
    const problem = readings.length > 1 ? twoWays(text, readings)
      : !Number.isFinite(number) ? 'Write a number.'
        : step !== 'any' && !Number.isInteger(number) ? 'Write a whole number.'
          : number < min ? `The least is ${min}.` : number > max ? `The most is ${max}.` : '';
    control.setCustomValidity(control.value && problem);
    control.plainValue = problem ? '' : String(number);
  };
  control.addEventListener('input', check);
  check();
  return control;
}

/** The values of the named controls in an element: booleans for check boxes, arrays for files, else strings. */
export function formValues(parent) {
  const controls = [...parent.querySelectorAll('input[name], select[name], textarea[name]')];
  const valueOf = ({ type, checked, files, value, plainValue = value }) =>
    type === 'checkbox' ? checked : type === 'file' ? [...files] : plainValue;
  return Object.fromEntries(controls.filter(control => control.type !== 'radio' || control.checked)
    .map(control => [control.name, valueOf(control)]));
}

/** A field for a toolbar that calls `onchange(text)` shortly after typing. */
export function filterField({ label, value = '', placeholder = label, onchange }) {
  const control = h('input', {
    type: 'search', 'aria-label': label, placeholder, value, autocomplete: 'off', autocapitalize: 'off', spellcheck: 'false',
    oninput: debounce(() => control.isConnected && onchange(control.value)),
  });
  return Object.assign(h('div', { class: 'filter-field' }, icon('search'), control), { control });
}
