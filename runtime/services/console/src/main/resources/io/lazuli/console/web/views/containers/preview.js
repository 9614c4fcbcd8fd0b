/** Shows raster images, and the start of any text. HTML and SVG are text here: nothing of a blob runs or loads anything. */
import { ticketed } from '../../api.js';
import { card, emptyState, formatBytes, h } from '../../ui/index.js';
import { blobUrl, readStart } from './blob-service.js';
import { decode, encodingOf, ENCODINGS } from './text-sample.js';

const MAX_TEXT_BYTES = 128 << 10;
const MAX_IMAGE_BYTES = 20 << 20;
const RASTER_TYPE = /^image\/(png|jpeg|gif|webp|avif|bmp)\s*(;|$)/i;
const RASTER_NAME = /\.(png|jpe?g|gif|webp|avif|bmp)$/i;
const NO_TEXT_TYPE = /^(audio\/|video\/|application\/pdf)/i;

const none = (title, text) => card({ title: 'Preview' }, emptyState({ icon: 'file', title, text }));
const unknownKind = () => none('No preview for this kind of file', 'Download it to open it.');

export async function preview(blob, signal) {
  const { 'Content-Type': type, 'Content-Encoding': compression, AccessTier } = blob.properties;
  if (AccessTier === 'Archive') return none('This blob is archived', 'It can be read after it was moved to another tier.');
  if (blob.sizeBytes === 0) return none('This blob is empty');
  if (RASTER_TYPE.test(type) || type === 'application/octet-stream' && RASTER_NAME.test(blob.name)) return image(blob);
  if (/gzip|deflate|br|zstd/i.test(compression)) return none('This blob is compressed', 'Download it to open it.');
  return NO_TEXT_TYPE.test(type) ? unknownKind() : text(blob, await readStart(blob, MAX_TEXT_BYTES, signal));
}

async function image(blob) {
  if (blob.sizeBytes > MAX_IMAGE_BYTES) return none('This image is too large for a preview', 'Download it to open it.');
  const size = h('span', 'Image');
  // Within one page a browser reuses the image of an address, also after the blob was replaced.
  const picture = h('img', {
    src: await ticketed(blobUrl(blob, { etag: blob.properties.Etag })), alt: `Preview of ${blob.name}`,
    onload: () => { size.textContent = `${picture.naturalWidth} × ${picture.naturalHeight} pixels`; },
    onerror: () => element.replaceWith(none('This image cannot be shown', 'Download it to open it.')),
  });
  const element = card({ title: 'Preview', subtitle: size }, h('div', { class: 'image-preview' }, picture));
  return element;
}

function text(blob, bytes) {
  const cut = blob.sizeBytes > bytes.length;
  const encoding = encodingOf(bytes, blob.properties['Content-Type'], cut);
  if (!encoding) return unknownKind();
  const content = h('pre', { class: 'code', tabindex: 0, role: 'region', 'aria-label': 'Content' }, decode(bytes, encoding, cut));
  const choices = new Map([[encoding, encoding], ...ENCODINGS]);
  return card({
    title: 'Preview', subtitle: cut && `The first ${formatBytes(bytes.length)} of ${formatBytes(blob.sizeBytes)}`,
    actions: h('select', {
      'aria-label': 'Encoding', onchange: event => { content.textContent = decode(bytes, event.target.value, cut); },
    }, [...choices].map(([value, label]) => h('option', { value }, label))),
  }, content);
}
