// What the cells of a column say about its type, and about the form of its numbers and dates. No DOM.
import { DECIMAL_MARKS, plainNumber } from '../../../ui/numbers.js';
import { DATE_ORDERS, hasZone, plainTime } from '../dates.js';
import { ValueError, doubleText, parseValue, quoted } from '../values.js';

const NUMBER_TYPES = ['Int32', 'Int64', 'Double'];
/** A Double keeps so many digits of every number. */
const SAFE_DIGITS = 15;
/** These are codes: 007, +49 170, 1E5, and the 3. of a list. */
const CODE = /^\+|^[−-]?(0\d|[.,])|^[−-]?\d+e\d|[.,]$|^-0$/i;
const OF_VERSIONS = /(?<![ck]on)version|release|revision/i;
const OF_AMOUNTS = /price|amount|cost|total/i;
const OF_DATES = /(?<!up)date/i;
/** Such as 2024.1.2. */
const VERSION_BY_YEAR = /^\d{4}\.\d+\.\d+$/;
const AS_TEXT = { label: 'Text, as it is written', type: 'String' };

function fits(type, text, form) {
  try {
    parseValue(type, text, form);
    return true;
  } catch (error) {
    if (error instanceof ValueError) return false;
    throw error;
  }
}

/** Whether a Double gives back all digits of this plain number. A long id would lose some. */
export const isExact = plain => plain.replace(/e.*|\D/gi, '').replace(/^0+/, '').length <= SAFE_DIGITS
  || doubleText(Number(plain)) === plain.toLowerCase();

/** The narrowest type for a plain number. It is an index of NUMBER_TYPES, or Infinity for none. */
function widthOf(plain) {
  const fitting = /^-?\d+$/.test(plain) ? ['Int32', 'Int64'] : isExact(plain) ? ['Double'] : [];
  const type = fitting.find(one => fits(one, plain, { marks: ['.'] }));
  return type ? NUMBER_TYPES.indexOf(type) : Infinity;
}

/** The forms, such as decimal marks, that all cells so far can have. */
class Forms {
  #all;
  #read;
  #left;
  /** The first cell that has a different meaning in each form. */
  #twoWays;

  constructor(all, read) {
    [this.#all, this.#left, this.#read] = [all, all, read];
  }

  /** Gives the cell's meaning in each form. A cell that has none says nothing about the form. */
  add(text) {
    const meanings = this.#all.map(form => this.#read(text, form));
    if (meanings.some(Boolean)) this.#left = this.#left.filter(form => meanings[this.#all.indexOf(form)]);
    if (meanings.every(Boolean) && meanings[0] !== meanings[1]) this.#twoWays ??= text;
    return meanings;
  }

  settle(form) {
    this.#left = [form];
  }

  /** Where the cells contradict each other, each must be clear by itself. */
  get possible() {
    return this.#left.length > 0 ? this.#left : this.#all;
  }

  get agree() {
    return this.#left.length > 0;
  }

  /** A cell whose meaning no other cell decides, or undefined. */
  get undecided() {
    return this.#left.length > 1 ? this.#twoWays : undefined;
  }
}

/** Takes all cells of a column, in bounded memory. */
export class ColumnGuess {
  #ofAmounts;
  #ofVersions;
  #delimiter;
  #marks = new Forms(DECIMAL_MARKS, plainNumber);
  #orders = new Forms(DATE_ORDERS, plainTime);
  #named = new Set();
  #untyped = false;
  /** What all cells without a type can be. */
  #kinds = new Set(['number', 'Boolean', 'DateTime', 'Guid']);
  /** By decimal mark. */
  #widths = DECIMAL_MARKS.map(() => 0);
  #longWhole = false;
  /** Of numbers in the plain form with a point: their numbers of decimals, and one that a Double would shorten. */
  #decimals = new Set();
  #shortened;
  /** A number that is not in the plain form, and whether any can be nothing but a number. */
  #local;
  #surelyNumbers = false;
  #withoutZone = false;

  constructor(heading, delimiter) {
    this.#delimiter = delimiter;
    this.#ofAmounts = OF_AMOUNTS.test(heading);
    this.#ofVersions = OF_VERSIONS.test(heading) && !this.#ofAmounts && !OF_DATES.test(heading);
  }

  /** A cell with its own type. An export has commas between the cells, and points in its Doubles. */
  addTyped(cell, type) {
    const text = cell.trim();
    if (this.#named.size < 2) this.#named.add(type);
    if (type === 'DateTime') this.#orders.add(text);
    if (NUMBER_TYPES.includes(type)) this.#marks.add(text);
    if (type === 'Double' && this.#delimiter === ',' && /^-?\d+\.\d+$/.test(text)) this.#marks.settle('.');
  }

  add(cell) {
    const text = cell.trim();
    this.#untyped = true;
    const numbers = this.#marks.add(text);
    const isTime = this.#orders.add(text).some(Boolean);
    const is = {
      number: () => numbers.some(Boolean) && !CODE.test(text),
      Boolean: () => fits('Boolean', text),
      DateTime: () => isTime && !(this.#ofVersions && VERSION_BY_YEAR.test(text))
        && DATE_ORDERS.some(order => fits('DateTime', text, { orders: [order] })),
      Guid: () => text[0] !== '{' && fits('Guid', text),
    };
    this.#kinds.forEach(kind => (text === cell && is[kind]()) || this.#kinds.delete(kind));
    this.#withoutZone ||= isTime && !hasZone(text);
    if (this.#kinds.has('number')) this.#addNumber(text, numbers);
  }

  #addNumber(text, numbers) {
    this.#widths = this.#widths.map((width, index) => Math.max(width, numbers[index] ? widthOf(numbers[index]) : 0));
    this.#longWhole ||= numbers.some(plain => /^-?\d{16,}$/.test(plain));
    const [isPlain, fraction = ''] = /^-?\d+(?:\.(\d+))?(?:e.*)?$/i.exec(text) ?? [];
    if (isPlain) this.#decimals.add(fraction.length);
    else this.#local ??= text;
    if (/.0$/.test(fraction)) this.#shortened ??= text;
    this.#surelyNumbers ||= /^[−-]|e|\d[.'’\s]\d{3},|\d[,'’\s]\d{3}\.\d/i.test(text)
      || (this.#delimiter === ';' && /^\d+,\d+$/.test(text));
  }

  /**
   * {type, marks, orders, question, remark}. `type` is for the cells that name none, and undefined if there are none.
   * A question is {text, answers}; an answer is a label with what it changes in this result.
   */
  result() {
    const form = { marks: this.#marks.possible, orders: this.#orders.possible };
    // Some versions of Storage Explorer name the type only once.
    const named = this.#named.size === 1 ? [...this.#named][0] : undefined;
    if (!this.#untyped || named) return { ...form, type: this.#untyped ? named : undefined, ...this.#formOfTyped() };
    const [kind = 'String'] = this.#kinds;
    if (kind === 'number') return { ...form, ...this.#ofNumbers() };
    return { ...form, type: kind, ...kind === 'DateTime' ? this.#ofDates() : {} };
  }

  #formOfTyped() {
    if (this.#named.has('DateTime') && this.#orders.undecided) return this.#askOrder([]);
    const text = NUMBER_TYPES.some(type => this.#named.has(type)) && this.#marks.undecided;
    return text ? ask(text, DECIMAL_MARKS.map(mark => numberAnswer(text, mark))) : {};
  }

  #ofDates() {
    if (!this.#orders.agree) return { type: 'String', remark: 'stays text: some dates have the day first, others the month.' };
    const remark = this.#withoutZone ? 'names no time zone, and is read as UTC.' : undefined;
    return { remark, ...this.#orders.undecided ? this.#askOrder([{ ...AS_TEXT, remark: undefined }], { remark }) : {} };
  }

  #askOrder(others, changes) {
    const text = this.#orders.undecided;
    return ask(text, [...DATE_ORDERS.map(order => ({
      label: `${plainTime(text, order).slice(0, 10)} (${order})`, orders: [order], ...changes,
      ...others.length > 0 ? { type: 'DateTime' } : {},
    })), ...others]);
  }

  #ofNumbers() {
    if (this.#ofVersions && (this.#local || [...this.#decimals].some(Boolean))) {
      return { type: 'String', remark: 'stays text: its name speaks of versions.' };
    }
    if (!this.#marks.agree) return { type: 'String', remark: 'stays text: it has decimal points and decimal commas.' };
    const typeWith = mark => {
      const type = NUMBER_TYPES[this.#widths[DECIMAL_MARKS.indexOf(mark)]];
      return type === 'Double' && this.#longWhole ? undefined : type;
    };
    const marks = this.#marks.possible.filter(typeWith);
    if (marks.length === 0) return { type: 'String', remark: 'stays text: a number would lose some of its digits.' };
    const askFor = (text, some) =>
      ask(text, [...some.map(mark => ({ ...numberAnswer(text, mark), type: typeWith(mark) })), AS_TEXT]);
    if (this.#marks.undecided) return { type: 'String', ...askFor(this.#marks.undecided, marks) };
    const [mark] = marks;
    if (this.#surelyNumbers || this.#ofAmounts) return { type: typeWith(mark) };
    const shortened = mark === '.' && this.#shortened;
    // Amounts have the same number of decimals in each row. Versions go from 1.9 to 1.10.
    if (shortened && this.#decimals.size > 1) {
      return { type: 'String', remark: `stays text: as a number, ${quoted(shortened)} would be ${Number(shortened)}.` };
    }
    // 1,5 may be a list, and 192.168.100.200 or 170 123 456 no number at all.
    const doubtful = shortened || this.#local;
    return doubtful ? { type: 'String', ...askFor(doubtful, [mark]) } : { type: typeWith(mark) };
  }
}

const ask = (text, answers) => ({ question: { text, answers } });

function numberAnswer(text, mark) {
  const [whole, fraction = ''] = plainNumber(text, mark).split('.');
  const decimals = fraction.replace(/0+$/, '');
  return { label: `The number ${whole}${decimals && '.' + decimals}${fraction ? '' : ' (thousands)'}`, marks: [mark] };
}
