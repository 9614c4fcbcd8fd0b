// Dates and times as people write them. No DOM.

const MONTHS = ['january', 'february', 'march', 'april', 'may', 'june', 'july', 'august', 'september', 'october', 'november',
  'december'];
const TIME = /(?:(?:T|,?\s+)(\d\d?):(\d\d)(?::(\d\d)(?:[.,](\d+))?)?(?:\s?([ap])m)?\s?(Z|UTC|GMT|[+-]\d\d(?::?\d\d)?)?)?$/i;
const MAX_CHARS = 64;
/** With points the day stands before the month everywhere. */
const CLEAR_DAYS = [
  /^(?<year>\d{4})(?<mark>[-/.])(?<month>\d\d?)\k<mark>(?<day>\d\d?)$/,
  /^(?<day>\d\d?)\. ?(?<month>\d\d?)\. ?(?<year>\d{4})$/,
  /^(?<day>\d\d?)\.?[ -](?<month>[a-z]{3,9})\.?[ -](?<year>\d{4})$/i,
  /^(?<month>[a-z]{3,9})\.? (?<day>\d\d?),? (?<year>\d{4})$/i,
];
const ORDERED_DAYS = {
  'day first': /^(?<day>\d\d?)(?<mark>[-/])(?<month>\d\d?)\k<mark>(?<year>\d{4})$/,
  'month first': /^(?<month>\d\d?)(?<mark>[-/])(?<day>\d\d?)\k<mark>(?<year>\d{4})$/,
};

export const DATE_ORDERS = Object.keys(ORDERED_DAYS);

const twoDigits = number => String(number).padStart(2, '0');

/** The time in UTC with up to seven decimals, or undefined. `order` is for a day such as 01/02/2026. Without a zone it is UTC. */
export function plainTime(text, order) {
  if (text.length > MAX_CHARS) return undefined;
  const found = TIME.exec(text);
  const [, hour = '0', minute = '00', second = '00', fraction = '', half, zone = 'Z'] = found;
  const { year, month, day } = [...CLEAR_DAYS, ORDERED_DAYS[order]]
    .map(form => form.exec(text.slice(0, found.index))?.groups).find(Boolean) ?? {};
  if (!year || (half && (hour < 1 || hour > 12))) return undefined;
  const monthNumber = Number(month) || MONTHS.findIndex(name => name.startsWith(month.toLowerCase())) + 1;
  const hours = half ? hour % 12 + (half.toLowerCase() === 'p' ? 12 : 0) : hour;
  const local = `${year}-${twoDigits(monthNumber)}-${twoDigits(day)}T${twoDigits(hours)}:${minute}:${second}`;
  const time = new Date(local + (/\d/.test(zone) ? `${zone.slice(0, 3)}:${zone.slice(3).replace(':', '') || '00'}` : 'Z'));
  // Date takes 30 February for a day in March.
  if (Number.isNaN(time.getTime()) || !new Date(local + 'Z').toISOString().startsWith(local)) return undefined;
  const digits = fraction.slice(0, 7).replace(/0+$/, '');
  return `${time.toISOString().slice(0, -5)}${digits && '.' + digits}Z`;
}

export const hasZone = text => Boolean(TIME.exec(text)[6]);
