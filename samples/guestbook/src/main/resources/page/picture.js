const MAX_SIDE_PIXELS = 1280;
const MAX_BASE64_CHARS = 700 * 1024 * 4 / 3;
const JPEG_QUALITY = 0.85;

/**
 * Redraws any picture that the browser can read as a JPEG that the server takes, and returns its data URL.
 * That turns a phone's photo upright, and leaves its metadata behind, such as where it was taken.
 */
export async function shrink(file) {
  const bitmap = await createImageBitmap(file);
  const canvas = document.createElement('canvas');
  for (let scale = Math.min(1, MAX_SIDE_PIXELS / Math.max(bitmap.width, bitmap.height)); ; scale *= 0.75) {
    canvas.width = Math.max(1, Math.round(bitmap.width * scale));
    canvas.height = Math.max(1, Math.round(bitmap.height * scale));
    const context = canvas.getContext('2d');
    context.fillStyle = 'white';
    context.fillRect(0, 0, canvas.width, canvas.height);
    context.imageSmoothingQuality = 'high';
    context.drawImage(bitmap, 0, 0, canvas.width, canvas.height);
    const url = canvas.toDataURL('image/jpeg', JPEG_QUALITY);
    if (url.length <= MAX_BASE64_CHARS) {
      bitmap.close();
      return url;
    }
  }
}

/** The content of a data URL, in the alphabet that does not grow in a form. */
export function base64url(dataUrl) {
  return dataUrl.slice(dataUrl.indexOf(',') + 1).replaceAll('+', '-').replaceAll('/', '_');
}
