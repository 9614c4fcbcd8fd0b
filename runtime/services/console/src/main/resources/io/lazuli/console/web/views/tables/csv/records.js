// CSV as records of cells (RFC 4180), with the encodings and delimiters that spreadsheets write. No DOM.
// A file is read slice by slice, so memory is bounded by one slice and one record.

const SLICE_BYTES = 256 * 1024;
/** Three times what the largest entity needs. */
const MAX_RECORD_CHARS = 4 << 20;
const MAX_SAMPLE_LINES = 5;
const MAX_SAMPLE_BYTES = 160;
const FORMULA = /^'*(?:[\t\r\n]|\s*[=+\-@＝＋－＠])/;
/** By the start of their text. */
const OTHER_FORMATS = [
  [/^\s*BEGIN:VCARD/i, 'This file has vCards. Export the contacts as CSV and choose that file.'],
  [/^(%PDF-|\{\\rtf)/, 'This is a PDF or RTF document. Save its table as CSV and choose that file.'],
  [/^\s*(<\?xml|<!doctype|<html|<table|(\[\s*)?\{\s*")/i,
    'This file is JSON, XML or HTML. Save its table as CSV and choose that file.'],
];
const FORMAT_BYTES = 256;

export const DELIMITERS = new Map([[',', 'commas'], [';', 'semicolons'], ['\t', 'tabs'], ['|', 'bars']]);
/** Those that a user chooses from, with their languages. */
export const LEGACY_ENCODINGS = new Map([
  ['Windows-1252', 'Western European'], ['Windows-1250', 'Central European'], ['Windows-1251', 'Cyrillic'],
  ['Windows-1253', 'Greek'], ['Windows-1254', 'Turkish'], ['Windows-1255', 'Hebrew'], ['Windows-1256', 'Arabic'],
  ['Windows-1257', 'Baltic'], ['Windows-1258', 'Vietnamese'], ['Windows-874', 'Thai'], ['ISO-8859-2', 'Central European'],
  ['ISO-8859-15', 'Western European'], ['KOI8-R', 'Russian'], ['Macintosh', 'Western European'], ['Shift_JIS', 'Japanese'],
  ['EUC-JP', 'Japanese'], ['GB18030', 'Simplified Chinese'], ['Big5', 'Traditional Chinese'], ['EUC-KR', 'Korean']]);

/** A file that cannot be read on. The message is a sentence for the user. */
export class CsvError extends Error {
  constructor(message, line) {
    super(line ? `Line ${line}: ${message}` : message);
  }
}

/** A cell as it stands in a file. */
export function formatCell(text) {
  return /[",;\t\r\n]|^\s|\s$/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
}

/** Puts an apostrophe before what a spreadsheet would run, and before what looks guarded, so that `unguard` undoes it exactly. */
export const guard = text => (FORMULA.test(text) ? "'" + text : text);
export const isGuarded = text => text[0] === "'" && FORMULA.test(text);
export const unguard = text => (isGuarded(text) ? text.slice(1) : text);

/** Splits text that comes in pieces into records {line, cells}. A line ends with CRLF, LF or CR. */
export class RecordParser {
  #delimiter;
  #padded;
  /** start: of a cell. plain, quoted: within one. closed: behind a quote in a quoted cell. */
  #state = 'start';
  #cell = '';
  #cells = [];
  #chars = 0;
  #line = 1;
  #recordLine = 1;
  #quoteLine = 1;
  #previous = '';

  /** `padded`: blanks behind a delimiter belong to no cell. */
  constructor({ delimiter, padded = false }) {
    this.#delimiter = delimiter;
    this.#padded = padded;
  }

  /** Yields the records that this piece completes. */
  * push(text) {
    let from = 0;
    for (let at = 0; at < text.length; at++) {
      const char = text[at];
      const previous = this.#previous;
      const lineEnd = char === '\r' || char === '\n';
      const secondHalf = char === '\n' && previous === '\r';
      this.#previous = char;
      if (lineEnd && !secondHalf) this.#line++;
      if (++this.#chars > MAX_RECORD_CHARS) {
        throw new CsvError('The row has more than 4 million characters. Is a closing quote missing?', this.#recordLine);
      }
      if (this.#state === 'quoted') {
        if (char !== '"') continue;
        this.#cell += text.slice(from, at);
        this.#state = 'closed';
      } else if (char === this.#delimiter || lineEnd) {
        if (!secondHalf) {
          this.#endCell(text.slice(from, at));
          if (lineEnd) yield this.#endRecord();
        }
      } else if (this.#state === 'plain') {
        continue;
      } else if (this.#state === 'closed') {
        if (char === '"' && previous === '"') {
          this.#cell += '"';
          this.#state = 'quoted';
        } else if (char !== ' ') {
          throw new CsvError('Text follows the closing quote of a cell. Write a quote within a cell twice.', this.#quoteLine);
        }
      } else if (char === '"') {
        this.#state = 'quoted';
        this.#quoteLine = this.#line;
      } else if (char !== ' ' || !this.#padded) {
        this.#state = 'plain';
        continue;
      }
      from = at + 1;
    }
    this.#cell += text.slice(from);
  }

  /** Yields the last record, if no line break follows it. */
  * end() {
    if (this.#state === 'quoted') throw new CsvError('A quote begins here and is never closed.', this.#quoteLine);
    if (this.#state === 'start' && this.#cells.length === 0) return;
    this.#endCell('');
    yield this.#endRecord();
  }

  #endCell(rest) {
    this.#cells.push(this.#cell + rest);
    this.#cell = '';
    this.#state = 'start';
  }

  #endRecord() {
    const record = { line: this.#recordLine, cells: this.#cells };
    this.#cells = [];
    this.#chars = 0;
    this.#recordLine = this.#line;
    return record;
  }
}

/**
 * The encoding of a Blob, or undefined if it is no Unicode: the bytes do not tell the others apart. Without a byte order mark
 * all of it is read, since the first byte that is no UTF-8 may be the last.
 */
export async function detectEncoding(file, signal) {
  const [first, second, third, fourth] = new Uint8Array(await file.slice(0, 4).arrayBuffer());
  if ((first === 0x50 && second === 0x4b && third === 3) || (first === 0xd0 && second === 0xcf)) {
    throw new CsvError('This is a workbook or an archive. Save the sheet as CSV and choose that file.');
  }
  if (first === 0x1f && second === 0x8b) throw new CsvError('This file is compressed. Unpack it first.');
  // Without its zero bytes, the start of UTF-16 reads as ASCII does.
  const start = (await file.slice(0, FORMAT_BYTES).text()).replace(/[\0\ufffd]/g, '');
  const [, otherFormat] = OTHER_FORMATS.find(([mark]) => mark.test(start)) ?? [];
  if (otherFormat) throw new CsvError(otherFormat);
  if ((third === 0 && fourth === 0) || (first === 0 && second === 0)) {
    throw new CsvError('This file is UTF-32, or no text. Save it as CSV in UTF-8.');
  }
  if (first === 0xef && second === 0xbb && third === 0xbf) return 'UTF-8';
  if ((first === 0xff && second === 0xfe) || second === 0) return 'UTF-16LE';
  if ((first === 0xfe && second === 0xff) || first === 0) return 'UTF-16BE';
  try {
    for await (const piece of readText(file, 'UTF-8')) signal?.throwIfAborted();
    return 'UTF-8';
  } catch (error) {
    if (error instanceof CsvError) return undefined;
    throw error;
  }
}

/** The bytes of the first lines of a Blob that are not ASCII, by which a person can tell its encoding. */
export async function unusualLines(file, signal) {
  const lines = [];
  const isEnd = byte => byte === 0x0a || byte === 0x0d;
  for (let at = 0; at < file.size && lines.length < MAX_SAMPLE_LINES; at += SLICE_BYTES) {
    signal?.throwIfAborted();
    const bytes = new Uint8Array(await file.slice(at, at + SLICE_BYTES).arrayBuffer());
    for (let index = 0; index < bytes.length && lines.length < MAX_SAMPLE_LINES; index++) {
      if (bytes[index] < 0x80) continue;
      const start = Math.max(bytes.subarray(0, index).findLastIndex(isEnd) + 1, index - MAX_SAMPLE_BYTES / 2);
      while (index < bytes.length && !isEnd(bytes[index])) index++;
      lines.push(bytes.slice(start, Math.min(index, start + MAX_SAMPLE_BYTES)));
    }
  }
  return lines;
}

/** Yields {text, readBytes} for each slice of a Blob. */
export async function* readText(file, encoding) {
  const decoder = new TextDecoder(encoding, { fatal: true });
  for (let at = 0; at < file.size; at += SLICE_BYTES) {
    const bytes = await file.slice(at, at + SLICE_BYTES).arrayBuffer();
    const readBytes = at + bytes.byteLength;
    let text;
    try {
      text = decoder.decode(bytes, { stream: readBytes < file.size });
    } catch {
      throw new CsvError(`Between byte ${at} and ${readBytes} the file is not ${encoding}. Save it again in UTF-8.`);
    }
    yield { text, readBytes };
  }
}

/** Yields {records, readBytes} for each slice of a Blob. */
export async function* readRecords(file, dialect) {
  const parser = new RecordParser(dialect);
  for await (const { text, readBytes } of readText(file, dialect.encoding)) yield { records: [...parser.push(text)], readBytes };
  yield { records: [...parser.end()], readBytes: file.size };
}
