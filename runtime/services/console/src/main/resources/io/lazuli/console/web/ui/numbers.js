// Numbers as people write them: 1234.5, 1234,5, 1,234.5, 1.234,5 or 1 234,5. No DOM. The kernel's Numbers has the same forms.

/** Groups have three digits. In India all but the last have two. */
const form = (groupMark, decimalMark) => new RegExp(`^(?<sign>[+−-]?)(?=[${decimalMark}]?\\d)`
  + `(?<whole>\\d*|[1-9]\\d{0,2}(?<mark>[${groupMark}'’ \u00a0\u202f])(?:\\d{3}\\k<mark>)*\\d{3}`
  + '|[1-9]\\d?(?:,\\d\\d)+,\\d{3}(?!,))'
  + `(?:[${decimalMark}](?<fraction>\\d*))?(?<exponent>e[+-]?\\d+)?$`, 'i');
const FORMS = { '.': form(',', '.'), ',': form('.', ',') };

export const DECIMAL_MARKS = Object.keys(FORMS);

/** The digits of a number with this decimal mark, spelled as JavaScript reads them, or undefined. Nothing is rounded. */
export function plainNumber(text, decimalMark) {
  const { sign, whole, fraction, exponent = '' } = FORMS[decimalMark].exec(text)?.groups ?? {};
  if (whole === undefined) return undefined;
  return `${sign && sign !== '+' ? '-' : ''}${whole.replace(/\D/g, '') || '0'}${fraction ? `.${fraction}` : ''}${exponent}`;
}

/** What a text can mean: no number, one, or two for a text such as 1.500. */
export const readingsOf = (text, marks = DECIMAL_MARKS) =>
  [...new Set(marks.map(mark => plainNumber(text, mark)))].filter(Boolean);

/** A sentence for the user, with a spelling for each reading that has no other. */
export function twoWays(text, readings) {
  const clear = readings.map(Number).sort((a, b) => Math.abs(b) - Math.abs(a))
    .map(number => String(number).replace(/^-?[1-9]\d{0,2}\.\d{3}$/, '$&0'));
  return `“${text}” can be read in two ways. Write ${clear.join(' or ')}.`;
}
