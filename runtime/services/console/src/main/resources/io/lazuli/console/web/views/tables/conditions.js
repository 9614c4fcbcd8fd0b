// The filters that the builder can show: conditions {name, operator, type, text} that must all hold. No DOM.
import { ValueError, literal, nameProblem, parseValue, SYSTEM_NAMES } from './values.js';

export const OPERATORS = new Map([
  ['eq', '='], ['ne', '≠'], ['gt', '>'], ['ge', '≥'], ['lt', '<'], ['le', '≤'], ['begins', 'begins with'],
]);

const CONDITION = /([^\s()']+) (eq|ne|gt|ge|lt|le) (\w*'(?:[^']|'')*'|[\w.+-]+)(?: and |$)/gy;

/** The first text behind all that begin with the prefix. */
function behind(prefix) {
  const characters = [...prefix];
  const next = characters.pop().codePointAt(0) + 1;
  return characters.join('') + String.fromCodePoint(next === 0xd800 ? 0xe000 : Math.min(next, 0x10ffff));
}

/** Throws ValueError. */
export function toFilter(conditions) {
  return conditions.map(({ name, operator, type, text }) => {
    if (!SYSTEM_NAMES.includes(name) && nameProblem(name)) throw new ValueError(nameProblem(name));
    if (operator !== 'begins') return `${name} ${operator} ${literal(parseValue(type, text))}`;
    if (type !== 'String') throw new ValueError('Only a String can begin with something.');
    return `${name} ge ${literal({ type, text })}${text && ` and ${name} lt ${literal({ type, text: behind(text) })}`}`;
  }).join(' and ');
}

/** The conditions for which `toFilter` gives exactly this filter, or undefined. */
export function toConditions(filter) {
  try {
    const conditions = [];
    for (const [, name, operator, spelled] of filter.matchAll(CONDITION)) {
      const value = valueOf(spelled);
      const last = conditions.at(-1);
      const endsPrefix = last?.name === name && last.operator === 'ge' && operator === 'lt' && value.type === 'String'
        && last.type === 'String' && last.text && behind(last.text) === value.text;
      if (endsPrefix) last.operator = 'begins';
      else conditions.push({ name, operator, ...value });
    }
    return toFilter(conditions) === filter && !/[\r\n]/.test(filter) ? conditions : undefined;
  } catch (error) {
    if (error instanceof ValueError) return undefined;
    throw error;
  }
}

function valueOf(spelled) {
  const [, prefix, text] = /^(\w*)'(.*)'$/s.exec(spelled) ?? [];
  if (prefix === '') return { type: 'String', text: text.replaceAll("''", "'") };
  if (prefix === 'X') {
    return { type: 'Binary', text: btoa((text.match(/[\da-f]{2}/g) ?? []).map(hex => String.fromCharCode(`0x${hex}`)).join('')) };
  }
  if (prefix) return { type: prefix === 'guid' ? 'Guid' : 'DateTime', text };
  if (/^(true|false)$/.test(spelled)) return { type: 'Boolean', text: spelled };
  if (/^-?\d+L$/.test(spelled)) return { type: 'Int64', text: spelled.slice(0, -1) };
  return { type: /^-?\d+$/.test(spelled) ? 'Int32' : 'Double', text: spelled };
}

const HINTS = [
  [/\b(contains|startswith|endswith|substringof|like)\b/i,
    "There are no functions. For names that begin with A, write Name ge 'A' and Name lt 'B'."],
  [/["“”‘’]/, "Text stands between plain single quotes, as in Name eq 'Ada'."],
  [/[=<>!]/, 'Operators are words: eq, ne, gt, ge, lt and le.'],
  [/&&|\|\|/, 'Join conditions with the words and, or.'],
  [/\bnull\b/, 'There is no null. A comparison with an absent property is false.'],
  [/\d{4}-\d\d-\d\d/, "Write a time as datetime'2024-12-31T23:59:00Z'."],
  [/\b(AND|OR|NOT|EQ|NE|GT|GE|LT|LE)\b/, 'Write operators in lower case.'],
  [/\b(eq|ne|gt|ge|lt|le)\s+(?!true|false)\p{L}+(\s|\)|$)/u, "Text stands between single quotes, as in Name eq 'Ada'."],
];

/** The service's refusal of a filter as {position, cause, hint}; the position counts from 0. Undefined for other errors. */
export function explain(filter, error) {
  const [, position, cause] = /position (\d+) in the filter: (.*)/.exec(error.message) ?? [];
  if (!position) return undefined;
  const outsideQuotes = filter.replace(/'[^']*'/g, "''");
  return { position: position - 1, cause, hint: HINTS.find(([pattern]) => pattern.test(outsideQuotes))?.[1] };
}
