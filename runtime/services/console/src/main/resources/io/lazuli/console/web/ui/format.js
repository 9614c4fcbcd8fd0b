/** Figures and times as people read them. What is missing is shown as a dash. */
import { h } from './dom.js';

const MISSING = '–';
const BYTE_UNITS = ['B', 'KiB', 'MiB', 'GiB', 'TiB', 'PiB'];
const numberFormats = [];
const compact = new Intl.NumberFormat('en', { notation: 'compact', maximumFractionDigits: 1 });
const orMissing = format => (value, ...rest) =>
  value === null || value === undefined || Number.isNaN(value) ? MISSING : format(value, ...rest);

/** 1,234.5 */
export const formatNumber = orMissing((value, decimals = 1) =>
  (numberFormats[decimals] ??= new Intl.NumberFormat('en', { maximumFractionDigits: decimals })).format(value));

/** 1.2K */
export const formatCompact = orMissing(value => compact.format(value));

/** 0.25 is 25%. */
export const formatPercent = orMissing(fraction => `${formatNumber(fraction * 100, fraction < 0.1 ? 1 : 0)}%`);

/** 1.5 MiB */
export const formatBytes = orMissing(bytes => {
  const power = Math.min(BYTE_UNITS.length - 1, Math.floor(Math.log2(Math.max(1, Math.abs(bytes))) / 10));
  const value = bytes / 1024 ** power;
  return `${formatNumber(value, power && value < 100 ? 1 : 0)} ${BYTE_UNITS[power]}`;
});

/** 12 ms, 3.5 s, 4 min, 2 h 5 min, 3 d 4 h */
export const formatDuration = orMissing(millis => {
  if (millis < 1000) return `${formatNumber(millis, millis < 10 ? 1 : 0)} ms`;
  if (millis < 60_000) return `${formatNumber(millis / 1000, millis < 10_000 ? 1 : 0)} s`;
  const minutes = Math.floor(millis / 60_000);
  const hours = Math.floor(minutes / 60);
  if (hours === 0) return `${minutes} min`;
  if (hours < 24) return `${hours} h${minutes % 60 ? ` ${minutes % 60} min` : ''}`;
  return `${Math.floor(hours / 24)} d${hours % 24 ? ` ${hours % 24} h` : ''}`;
});

/** 2026-03-01 14:05:09, in the browser's time zone. Takes what `new Date` takes. */
export const formatTime = orMissing(when => {
  const date = new Date(when);
  if (Number.isNaN(date.getTime())) return MISSING;
  return new Date(date - date.getTimezoneOffset() * 60_000).toISOString().slice(0, -5).replace('T', ' ');
});

/** just now, 5 min ago, in 3 days */
export const formatRelative = orMissing((when, nowMillis = Date.now()) => {
  const seconds = (nowMillis - new Date(when)) / 1000;
  const size = Math.abs(seconds);
  if (size < 60) return seconds < -5 ? 'in under a minute' : 'just now';
  // What was just given seven days has seven days left, not six.
  const whole = seconds > 0 ? Math.floor : Math.round;
  const text = size < 3600 ? `${whole(size / 60)} min` : size < 86_400 ? `${whole(size / 3600)} h`
    : plural(whole(size / 86_400), 'day');
  return seconds > 0 ? `${text} ago` : `in ${text}`;
});

/** plural(3, 'node') is "3 nodes". */
export const plural = (count, one, many = `${one}s`) => `${formatNumber(count)} ${count === 1 ? one : many}`;

/** An element with a relative time that stays current, and the absolute time as its tooltip. */
export function timeAgo(when) {
  if (!when || Number.isNaN(new Date(when).getTime())) return MISSING;
  return h('time', { class: 'ago', datetime: new Date(when).toISOString(), title: formatTime(when) }, formatRelative(when));
}

/** A message of the API as a sentence. A first word that may be a name, such as node-1, keeps its case. */
export const sentence = text => text.replace(/^[a-z](?=[a-z]*[ ,])/, letter => letter.toUpperCase()).replace(/([^.!?])$/, '$1.');

setInterval(() => document.querySelectorAll('time.ago').forEach(time => {
  const text = formatRelative(time.dateTime);
  if (text !== time.textContent) time.textContent = text;
}), 20_000);
