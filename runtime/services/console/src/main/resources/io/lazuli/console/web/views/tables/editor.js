// The dialog that adds or edits an entity. An edit is saved only over the version that the user has seen.
import { button, facts, field, formDialog, formatTime, h, notice, setChildren, toast } from '../../ui/index.js';
import { PLACEHOLDERS, PLAIN, select, valueCell } from './controls.js';
import { keyFilter } from './service.js';
import { TYPES, keyProblem, nameProblem, parseValue, sizeProblem } from './values.js';

const MAX_OFFERED_PROPERTIES = 20;

/** Opens the dialog for a new entity, with the properties of `like` to fill in. Gives whether it was added. */
export function addEntity(table, like) {
  const keys = ['PartitionKey', 'RowKey'].map(label => field({ label, autofocus: label === 'PartitionKey' }));
  const list = propertyList();
  [...like?.properties ?? []].slice(0, MAX_OFFERED_PROPERTIES)
    .forEach(([name, { type }]) => list.add(name, { type, text: '' }, true));
  return formDialog({
    title: 'Add entity', submit: 'Add', wide: true,
    fields: [h('div', { class: 'field-pair' }, keys), list,
      like?.properties.size > 0 && h('p', { class: 'muted small' }, 'Suggested properties that you leave blank are not stored.')],
    async onsubmit() {
      const [partitionKey, rowKey] = keys.map(({ control }) =>
        checked(control, () => refuse(keyProblem(control.value)) ?? control.value));
      try {
        await table.change([{ method: 'POST', entity: sized({ partitionKey, rowKey, properties: list.read() }) }]);
      } catch (error) {
        throw error.code === 'EntityAlreadyExists' ? new Error('An entity has this PartitionKey and RowKey already.') : error;
      }
      toast('Added the entity.');
    },
  });
}

/** Opens the dialog for a stored entity. Gives whether it was saved. */
export function editEntity(table, entity) {
  let seen = entity;
  const list = propertyList();
  const stamp = h('p', { class: 'muted small' });
  const conflict = h('div', { class: 'entity-conflict', role: 'alert' });
  const load = version => {
    seen = version;
    list.clear();
    version.properties.forEach((value, name) => list.add(name, value));
    setChildren(stamp, `Last changed ${formatTime(version.timestamp)}.`);
    setChildren(conflict);
  };
  load(entity);

  function showConflict(theirs, form) {
    const overwrite = () => {
      seen = theirs ?? { ...seen, etag: undefined };
      form.requestSubmit();
    };
    const loadTheirs = () => {
      load(theirs);
      form.querySelector('[type=submit]').focus();
    };
    setChildren(conflict, notice({ tone: 'warn', title: `Somebody ${theirs ? 'changed' : 'deleted'} this entity meanwhile` },
      theirs && facts(differences(seen, theirs)),
      h('div', { class: 'row' }, theirs && button('Load their version', { small: true, onclick: loadTheirs }),
        button(theirs ? 'Overwrite it with mine' : 'Add it again', { small: true, onclick: overwrite }))));
  }

  const key = (label, value) => field({ label, value, readonly: true, placeholder: 'empty', class: 'fixed-key' });
  return formDialog({
    title: 'Edit entity', wide: true,
    fields: [h('div', { class: 'field-pair' }, key('PartitionKey', entity.partitionKey), key('RowKey', entity.rowKey)),
      list, stamp, conflict],
    async onsubmit(values, dialog) {
      setChildren(conflict);
      const mine = sized({ ...entity, properties: list.read() });
      try {
        await table.change([{ method: seen.etag ? 'PUT' : 'POST', entity: mine, etag: seen.etag }]);
      } catch (error) {
        if (!['UpdateConditionNotSatisfied', 'ResourceNotFound', 'EntityAlreadyExists'].includes(error.code)) throw error;
        const [theirs] = await table.lookUp({ filter: keyFilter(entity) });
        showConflict(theirs, dialog.querySelector('form'));
        throw new Error('Your changes are not saved.');
      }
      toast('Saved the entity.');
    },
  });
}

function differences(before, after) {
  const shown = value => (value ? [valueCell(value), h('span', { class: 'muted small' }, value.type)] : h('em', 'absent'));
  return [...new Set([...before.properties.keys(), ...after.properties.keys()])].map(name => {
    const [was, is] = [before, after].map(version => version.properties.get(name));
    return (was?.type !== is?.type || was?.text !== is?.text)
      && [name, h('span', { class: 'row' }, 'was', shown(was), 'and is now', shown(is))];
  });
}

function refuse(problem) {
  if (problem) throw new Error(problem);
}

const sized = entity => refuse(sizeProblem(entity)) ?? entity;

/** Gives what `read` gives. If that throws, the control is marked and focused. */
function checked(control, read) {
  control.removeAttribute('aria-invalid');
  try {
    return read();
  } catch (error) {
    control.setAttribute('aria-invalid', 'true');
    control.focus();
    throw error;
  }
}

function propertyList() {
  const lines = h('div', { class: 'properties' });
  const more = button('Add property', { icon: 'plus', small: true, onclick: () => element.add('').querySelector('input').focus() });
  const element = h('div', { class: 'stack' }, lines, h('div', more));
  element.clear = () => setChildren(lines);
  element.add = (name, value = { type: 'String', text: '' }, suggested = false) =>
    lines.appendChild(propertyLine(name, value, suggested, () => more.focus()));
  element.read = () => {
    const properties = new Map();
    for (const line of lines.children) line.readInto(properties);
    return properties;
  };
  return element;
}

function propertyLine(firstName, first, suggested, onremove) {
  const name = h('input', { ...PLAIN, 'aria-label': 'Name', placeholder: 'Name', value: firstName });
  const type = select('Type', TYPES, first.type);
  const holder = h('div', { class: 'property-value' });
  let input;
  const showInput = text => {
    const common = { ...PLAIN, 'aria-label': 'Value', placeholder: PLACEHOLDERS[type.value], value: text };
    if (type.value === 'Boolean') input = select('Value', [...suggested ? [''] : [], 'true', 'false'], text);
    else if (type.value === 'String' || type.value === 'Binary') input = h('textarea', { ...common, rows: 1, dir: 'auto' });
    else input = h('input', { ...common, class: 'mono' });
    setChildren(holder, input);
  };
  showInput(first.text);
  const untouched = input.value;
  type.addEventListener('change', () => showInput(input.value));
  const remove = button('Remove property', {
    icon: 'close', iconOnly: true, kind: 'quiet',
    onclick() {
      line.remove();
      onremove();
    },
  });
  const line = h('div', { class: 'property', role: 'group', 'aria-label': firstName || 'New property' },
    name, type, holder, remove);
  name.addEventListener('input', () => line.setAttribute('aria-label', name.value || 'New property'));
  // A text area turns every line break into LF.
  const text = () => (input.value === untouched ? first.text
    : first.text.includes('\r\n') ? input.value.replaceAll('\n', '\r\n') : input.value);
  line.readInto = properties => {
    const wanted = name.value === firstName ? firstName : name.value.trim();
    if (input.value === '' && (suggested || wanted === '')) return;
    checked(name, () => refuse(nameProblem(wanted) || (properties.has(wanted) && `There are two properties ${wanted}.`)));
    properties.set(wanted, checked(input, () => parseValue(type.value, text())));
  };
  return line;
}
