// A moment as people type it and as logs print it. No DOM.

const MINUTE_MILLIS = 60_000;
const DAY_MILLIS = 86_400_000;
const MOMENT = new RegExp('^(?<day>\\d{4}-\\d\\d-\\d\\d)[ T]+(?<hour>\\d\\d?):(?<minute>\\d\\d)'
  + '(?::(?<second>\\d\\d)(?:[.,](?<fraction>\\d+))?)?'
  + ' *(?<zone>Z|UTC|(?:UTC)?(?<sign>[+−-])(?<hours>[01]\\d):?(?<minutes>[0-5]\\d)?)?$', 'i');

/** A zone gives its minutes east of UTC at a moment. */
export const ZONES = { local: millis => -new Date(millis).getTimezoneOffset(), utc: () => 0 };

/** 90 is +01:30. */
const offsetText = minutes => (minutes < 0 ? '-' : '+') + new Date(Math.abs(minutes) * MINUTE_MILLIS).toISOString().slice(11, 16);

/** UTC, or UTC+01:00. */
export const zoneText = minutes => minutes === 0 ? 'UTC' : `UTC${offsetText(minutes)}`;

/** 2026-03-01 14:05:09, with milliseconds only if there are any. */
export const clockText = (millis, zone) =>
  new Date(millis + zone(millis) * MINUTE_MILLIS).toISOString().replace('T', ' ').replace(/(\.000)?Z$/, '');

/** 2026-03-01 14:05:09 UTC+01:00, which `readMoment` reads in any zone. */
export const momentText = (millis, zone) => `${clockText(millis, zone)} ${zoneText(zone(millis))}`;

/** Gives { millis } or { problem }. An offset in the text counts before `zone`. */
export function readMoment(text, zone) {
  const { day, hour, minute, second = '00', fraction = '', zone: named, sign, hours = 0, minutes = 0 } =
    MOMENT.exec(text.trim())?.groups ?? {};
  if (!day) return { problem: 'Write the time as 2026-03-01 14:05:09.' };
  const written = `${day}T${hour.padStart(2, '0')}:${minute}:${second}.${fraction.padEnd(3, '0').slice(0, 3)}Z`;
  if (new Date(written).toJSON() !== written) return { problem: 'There is no such day or time.' };
  const at = offset => Date.parse(written) - offset * MINUTE_MILLIS;
  if (named) return { millis: at((sign === '+' ? 1 : -1) * (hours * 60 + Number(minutes))) };
  const offsets = [...new Set([zone(at(0) - DAY_MILLIS), zone(at(0) + DAY_MILLIS)])].filter(one => zone(at(one)) === one);
  return offsets.length === 1 ? { millis: at(offsets[0]) }
    : offsets.length === 0 ? { problem: 'The clocks were put forward over that time.' }
      : { problem: `The clocks showed that time twice. Add ${offsets.map(offsetText).join(' or ')} to it.` };
}
