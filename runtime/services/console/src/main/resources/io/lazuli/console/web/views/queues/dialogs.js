// The dialogs of a queue: one message, a new message, and putting poison messages back.
import {
  button, copyButton, dialog, facts, field, formDialog, formatBytes, formatNumber, formatTime, h, notice, plural, progress, toast,
} from '../../ui/index.js';

const MAX_MESSAGE_BYTES = 64 * 1024;
const UNIT_SECONDS = { seconds: 1, minutes: 60, hours: 3600, days: 86_400 };
const MAX_DELAY_SECONDS = 7 * UNIT_SECONDS.days;
const MAX_LIVE_SECONDS = 2 ** 31 - 1;
const NEVER_MILLIS = Date.UTC(9999, 0);

const bytesOf = text => new TextEncoder().encode(text);
export const expires = message => message.expiresAtMillis < NEVER_MILLIS;

/** What Base64 stands for: {text} if it is UTF-8, else {text: the bytes in hexadecimal, binary}. Undefined for other text. */
export function decodeBase64(encoded) {
  if (encoded === '' || encoded.length % 4 !== 0 || !/^[A-Za-z\d+/]+={0,2}$/.test(encoded)) return undefined;
  const bytes = Uint8Array.from(atob(encoded), character => character.charCodeAt(0));
  try {
    return { text: new TextDecoder('utf-8', { fatal: true }).decode(bytes) };
  } catch {
    return { text: Array.from(bytes, byte => byte.toString(16).padStart(2, '0')).join(' '), binary: true };
  }
}

export function showMessage(message, decode) {
  const decoded = decodeBase64(message.text);
  const block = (title, text) => h('div', { class: 'message-block' },
    h('div', { class: 'row' }, h('h3', title), h('span', { class: 'spacer' }),
      copyButton(text, { label: `Copy: ${title}`, iconOnly: true, kind: 'quiet', small: true })),
    h('pre', { class: 'code', tabindex: 0, dir: 'auto' }, text));
  const element = dialog({
    title: 'Message', wide: true, actions: button('Done', { autofocus: true, onclick: () => element.close() }),
    body: [
      message.error && block('Last error', message.error),
      block('Text', message.text),
      decoded && (decode || !decoded.binary) && block(decoded.binary ? 'Bytes of the Base64' : 'Decoded from Base64', decoded.text),
      facts([
        ['Id', h('span', { class: 'mono' }, message.id)], ['Size', formatBytes(bytesOf(message.text).length)],
        ['Put', formatTime(message.insertedAtMillis)],
        ['Expires', expires(message) ? formatTime(message.expiresAtMillis) : 'never'],
        ['Received', plural(message.dequeueCount, 'time')],
      ]),
    ],
  });
}

/** A number with its unit. `element.seconds()` reads it, as -1 for ever. */
function duration(label, value, unit, forEver) {
  const amount = field({ label, type: 'number', value, min: 0, step: 1, required: true });
  const units = field({
    label: h('span', { class: 'sr-only' }, `Unit: ${label}`), value: unit,
      options: [...Object.keys(UNIT_SECONDS), ...forEver ? ['for ever'] : []],
    onchange: () => { amount.control.disabled = !UNIT_SECONDS[units.control.value]; },
  });
  const seconds = () => (amount.control.disabled ? -1 : amount.control.plainValue * UNIT_SECONDS[units.control.value]);
  return Object.assign(h('div', { class: 'duration' }, amount, units), { seconds });
}

/** Gives whether a message was put. */
export function putMessage(queue, base64) {
  const delay = duration('Delay', 0, 'seconds');
  const live = duration('Time to live', 7, 'days', true);
  return formDialog({
    title: 'Put message', submit: 'Put',
    fields: [
      field({ label: 'Text', name: 'text', type: 'textarea', mono: true, rows: 6 }),
      field({ label: 'Encode as Base64', name: 'encode', type: 'checkbox', checked: base64, hint: 'Azure Functions expect that.' }),
      h('div', { class: 'durations' }, delay, live),
    ],
    async onsubmit({ text, encode }) {
      const sent = encode ? btoa(Array.from(bytesOf(text), byte => String.fromCharCode(byte)).join('')) : text;
      const [delaySeconds, liveSeconds] = [delay.seconds(), live.seconds()];
      const size = bytesOf(sent).length;
      if (size > MAX_MESSAGE_BYTES) throw new Error(`A message has at most 65,536 bytes. This one has ${formatNumber(size)}.`);
      if (/[\0-\x08\v\f\x0e-\x1f\ufffe\uffff]/.test(sent)) throw new Error('The text has control characters. Encode it as Base64.');
      if (delaySeconds > MAX_DELAY_SECONDS) throw new Error('The delay is at most 7 days.');
      if (liveSeconds > MAX_LIVE_SECONDS) throw new Error('Choose “for ever” for so long a time to live.');
      if (liveSeconds >= 0 && liveSeconds <= delaySeconds) throw new Error('The time to live must be longer than the delay.');
      await queue.put(sent, { delaySeconds, liveSeconds });
      toast(delaySeconds > 0 ? 'Put the message. It is hidden until its delay is over.' : 'Put the message.');
    },
  });
}

/** Asks how many of `length` poison messages go back. They are counted first, since those that fail again would never end it. */
export async function requeueMessages(queue, length) {
  const bar = progress({ label: 'Messages put back' });
  bar.hidden = true;
  await formDialog({
    title: `Put back into ${queue.name}`, submit: 'Put back',
    fields: [
      field({ label: 'How many, the oldest first', name: 'count', type: 'number', value: length, min: 1, max: length,
        required: true }),
      notice({}, 'Each gets a new id, all its attempts and 7 days to live. Its last error is dropped.'), bar,
    ],
    async onsubmit({ count }, { signal }) {
      let moved = 0;
      bar.hidden = false;
      try {
        while (moved < count && !signal.aborted) {
          const step = await queue.requeue(count - moved);
          if (step === 0) break;
          moved += step;
          bar.update(moved / count);
        }
      } catch (error) {
        throw new Error(`${plural(moved, 'message')} went back, then it failed: ${error.message}`);
      }
      const short = moved < count && !signal.aborted;
      toast(`Put back ${plural(moved, 'message')}.${short ? ' The others are hidden or gone.' : ''}`,
        { tone: short ? 'warn' : 'ok' });
    },
  });
}
