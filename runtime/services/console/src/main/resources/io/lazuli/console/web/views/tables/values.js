// The types of properties and their values. No DOM.
//
// A value is {type, text}. It stays text from the service to the page and back, because JavaScript's numbers and dates
// cannot hold every Int64 and DateTime. An entity is {partitionKey, rowKey, timestamp, etag, properties: Map of values}.
import { DECIMAL_MARKS, readingsOf, twoWays } from '../../ui/numbers.js';
import { DATE_ORDERS, plainTime } from './dates.js';

export const TYPES = ['String', 'Int32', 'Int64', 'Double', 'Boolean', 'DateTime', 'Guid', 'Binary'];
export const SYSTEM_NAMES = ['PartitionKey', 'RowKey', 'Timestamp'];

const MAX_KEY_CHARS = 512;
const MAX_NAME_CHARS = 255;
const MAX_STRING_CHARS = 32 * 1024;
const MAX_BINARY_BYTES = 64 * 1024;
const MAX_PROPERTIES = 252;
const MAX_ENTITY_BYTES = 1 << 20;
const MAX_QUOTED_CHARS = 40;
const FIXED_BYTES = { Int32: 4, Int64: 8, Double: 8, Boolean: 1, DateTime: 8, Guid: 16 };
const NAME_START = /^[\p{L}\p{Nl}_]/u;
const NOT_IN_NAME = /(?:[^\p{L}\p{Nl}\p{Mn}\p{Mc}\p{Nd}\p{Pc}\p{Cf}]|[\u{10000}-\u{10ffff}])+/gu;

/** Text that is no value of its type. The message is a sentence for the user. */
export class ValueError extends Error {}

/** A user's text as a message repeats it. */
export function quoted(text) {
  return `“${text.length > MAX_QUOTED_CHARS ? text.slice(0, MAX_QUOTED_CHARS) + '…' : text}”`;
}

/** The type for a label such as `Edm.Int32` or `int32`, or undefined. */
export function typeNamed(label) {
  const name = label.trim().toLowerCase().replace(/^edm\./, '');
  return TYPES.find(type => type.toLowerCase() === name);
}

/**
 * The value that `text` stands for, in its one spelling. Throws ValueError, also if the text has two meanings. `marks` and
 * `orders` are the decimal marks and the orders of dates that it may have. The console shows Doubles such as 1.234, but never
 * 1.500, so by default only the latter is ambiguous.
 */
export function parseValue(type, text, { marks = ownMarks(type, text), orders = DATE_ORDERS } = {}) {
  return { type, text: PARSERS[type](type === 'String' ? text : text.trim(), marks, orders) };
}

const ownMarks = (type, text) => (type === 'Double' && /^\s*-?\d+\.\d\d[1-9]\s*$/.test(text) ? ['.'] : DECIMAL_MARKS);

const PARSERS = {
  String(text) {
    if (text.length > MAX_STRING_CHARS) throw new ValueError(`A String has at most 32,768 characters, not ${text.length}.`);
    return text;
  },
  Int32: (text, marks) => integer(text, marks, 32),
  Int64: (text, marks) => integer(text, marks, 64),
  Double(text, marks) {
    if (/^nan$/i.test(text)) return 'NaN';
    if (/^[+-]?(inf|infinity|∞)$/i.test(text)) return text[0] === '-' ? '-Infinity' : 'Infinity';
    const number = Number(onlyReading(text, marks));
    if (!Number.isFinite(number)) throw new ValueError(`${quoted(text)} is no Double. Write a number such as 1234.5 or 1e-3.`);
    return doubleText(number);
  },
  Boolean(text) {
    if (!/^(true|false)$/i.test(text)) throw new ValueError(`${quoted(text)} is no Boolean. Write true or false.`);
    return text.toLowerCase();
  },
  DateTime(text, marks, orders) {
    const [time, other] = new Set(orders.map(order => plainTime(text, order)).filter(Boolean));
    if (!time) {
      throw new ValueError(`${quoted(text)} is no DateTime. Write a day that exists, with four digits for its year, as in `
        + '2024-12-31T23:59:00Z or 31.12.2024.');
    }
    if (other) throw new ValueError(`${quoted(text)} can be read in two ways. Write ${time} or ${other}.`);
    if (!/^\d{4}-/.test(time) || time < '1601') throw new ValueError(`${quoted(text)} is not within the years 1601 to 9999.`);
    return time;
  },
  Guid(text) {
    const guid = text.replace(/^\{(.*)\}$/, '$1').toLowerCase();
    if (!/^[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}$/.test(guid)) {
      throw new ValueError(`${quoted(text)} is no Guid. Write hexadecimal digits in groups of 8-4-4-4-12.`);
    }
    return guid;
  },
  Binary(text) {
    let bytes;
    try {
      bytes = atob(text);
    } catch {
      throw new ValueError(`${quoted(text)} is no Binary. Write the bytes in Base64.`);
    }
    if (bytes.length > MAX_BINARY_BYTES) throw new ValueError(`A Binary has at most 65,536 bytes, not ${bytes.length}.`);
    return btoa(bytes);
  },
};

function onlyReading(text, marks) {
  const readings = readingsOf(text, marks);
  if (readings.length > 1) throw new ValueError(twoWays(text, readings));
  return readings[0];
}

function integer(text, marks, bits) {
  const [, digits] = /^(-?\d{1,40})(\.0+)?$/.exec(onlyReading(text, marks)) ?? [];
  if (!digits) throw new ValueError(`${quoted(text)} is no Int${bits}. Write a whole number.`);
  const number = BigInt(digits);
  if (BigInt.asIntN(bits, number) !== number) {
    throw new ValueError(`${quoted(text)} does not fit into an Int${bits}.${bits === 32 ? ' Use Int64.' : ''}`);
  }
  return String(number);
}

/** The shortest text that gives this number again. It never looks like an integer. */
export function doubleText(number) {
  const text = Object.is(number, -0) ? '-0' : String(number);
  return /^-?\d+$/.test(text) ? text + '.0' : text;
}

/** Why this is no PartitionKey or RowKey, or ''. The empty key is one. */
export function keyProblem(key) {
  if (key.length > MAX_KEY_CHARS) return `A key has at most ${MAX_KEY_CHARS} characters, not ${key.length}.`;
  const [found] = /[/\\#?\p{Cc}]/u.exec(key) ?? [];
  if (!found) return '';
  return `A key cannot hold ${/\p{Cc}/u.test(found) ? 'tabs, line breaks or other control characters' : quoted(found)}.`;
}

/** Why this is no name of a property, or ''. */
export function nameProblem(name) {
  if (SYSTEM_NAMES.includes(name)) return `Every entity has a ${name} already.`;
  return name === toName(name) ? '' : `A name has up to ${MAX_NAME_CHARS} letters, digits and _, and begins with no digit.`;
}

/** The name of a property that is nearest to this text. */
export function toName(text) {
  const name = text.replace(NOT_IN_NAME, (found, at) => (at === 0 || at + found.length === text.length ? '' : '_'));
  return (NAME_START.test(name) ? name : '_' + name).slice(0, MAX_NAME_CHARS);
}

/** The size that the service counts against its limit. */
export function entityBytes({ partitionKey, rowKey, properties }) {
  let bytes = 4 + 2 * (partitionKey.length + rowKey.length);
  for (const [name, { type, text }] of properties) {
    bytes += 8 + 2 * name.length + (FIXED_BYTES[type] ?? 4 + (type === 'String' ? 2 * text.length : atob(text).length));
  }
  return bytes;
}

/** Why an entity of valid values cannot be stored, or ''. */
export function sizeProblem(entity) {
  if (entity.properties.size > MAX_PROPERTIES) {
    return `An entity has at most ${MAX_PROPERTIES} properties, not ${entity.properties.size}.`;
  }
  return entityBytes(entity) > MAX_ENTITY_BYTES ? 'An entity has at most 1 MiB, and each character counts as two bytes.' : '';
}

/** One text for both keys. No key holds a slash. */
export const keyOf = entity => `${entity.partitionKey}/${entity.rowKey}`;

export function fromKey(key) {
  const [partitionKey, rowKey] = key.split('/');
  return { partitionKey, rowKey };
}

/** An entity from parsed JSON with full metadata. Only that level tells the Double 1.0 from the Int32 1 after parsing. */
export function fromJson(json) {
  const properties = new Map();
  for (const [name, value] of Object.entries(json)) {
    if (name.includes('.') || SYSTEM_NAMES.includes(name)) continue;
    const type = json[`${name}@odata.type`]?.slice('Edm.'.length)
      ?? { string: 'String', number: 'Int32', boolean: 'Boolean' }[typeof value];
    properties.set(name, { type, text: type === 'Double' && typeof value === 'number' ? doubleText(value) : String(value) });
  }
  return { partitionKey: json.PartitionKey, rowKey: json.RowKey, timestamp: json.Timestamp, etag: json['odata.etag'], properties };
}

/** The JSON text of an entity. Doubles go as strings, since JSON.stringify drops the sign of -0. */
export function toJson({ partitionKey, rowKey, properties }) {
  const members = [['PartitionKey', partitionKey], ['RowKey', rowKey]];
  for (const [name, { type, text }] of properties) {
    if (type === 'Int32' || type === 'Boolean') members.push([name, JSON.parse(text)]);
    else if (type === 'String') members.push([name, text]);
    else members.push([`${name}@odata.type`, `Edm.${type}`], [name, text]);
  }
  return JSON.stringify(Object.fromEntries(members));
}

/** A value as a filter spells it. */
export function literal({ type, text }) {
  switch (type) {
    case 'String': return `'${text.replaceAll("'", "''")}'`;
    case 'Int64': return text + 'L';
    case 'Double': return text.replace('Infinity', 'INF');
    case 'DateTime': return `datetime'${text}'`;
    case 'Guid': return `guid'${text}'`;
    case 'Binary': return `X'${Array.from(atob(text), byte => byte.charCodeAt(0).toString(16).padStart(2, '0')).join('')}'`;
    default: return text;
  }
}
