// Reads the first bytes of a blob as text. Pure.

export const ENCODINGS = new Map([
  ['utf-8', 'UTF-8'], ['utf-16le', 'UTF-16 LE'], ['utf-16be', 'UTF-16 BE'], ['windows-1252', 'Windows-1252 (Latin-1)'],
  ['windows-1250', 'Windows-1250'], ['windows-1251', 'Windows-1251'], ['shift_jis', 'Shift JIS'], ['gb18030', 'GB 18030'],
  ['big5', 'Big5'], ['euc-kr', 'EUC-KR']]);

const BYTE_ORDER_MARKS = [['utf-8', [0xef, 0xbb, 0xbf]], ['utf-16le', [0xff, 0xfe]], ['utf-16be', [0xfe, 0xff]]];
const TEXT_CONTROLS = new Set([0x08, 0x09, 0x0a, 0x0b, 0x0c, 0x0d, 0x1b]);
const MAX_CONTROL_SHARE = 0.02;

/**
 * The encoding by the byte order mark, else by the content type, else by the bytes. Null if they are no text.
 * `cut` says that more bytes follow, so the last character may be incomplete.
 */
export function encodingOf(bytes, contentType, cut) {
  const marked = BYTE_ORDER_MARKS.find(([, mark]) => mark.every((byte, index) => bytes[index] === byte));
  return marked?.[0] ?? declared(contentType) ?? guessed(bytes, cut);
}

export function decode(bytes, encoding, cut) {
  return new TextDecoder(encoding).decode(bytes, { stream: cut });
}

function declared(contentType) {
  const charset = /;\s*charset="?([^";\s]+)/i.exec(contentType)?.[1];
  try {
    return charset ? new TextDecoder(charset).encoding : null;
  } catch {
    return null;
  }
}

function guessed(bytes, cut) {
  const controls = bytes.filter(byte => byte < 0x20 && !TEXT_CONTROLS.has(byte));
  if (controls.includes(0) || controls.length > Math.max(1, bytes.length * MAX_CONTROL_SHARE)) return null;
  try {
    new TextDecoder('utf-8', { fatal: true }).decode(bytes, { stream: cut });
    return 'utf-8';
  } catch {
    return 'windows-1252';
  }
}
