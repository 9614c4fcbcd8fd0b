/** Makes a tar file of a folder that was chosen or dropped. The node makes the package of it. */

const BLOCK_BYTES = 512;
const encoder = new TextEncoder();

const isPrivate = path => path.split('/').slice(1).some(name => name === '.git' || name.startsWith('.env'));

/** Whether `dropZone` has given the files of one folder. */
export const isFolder = files => files.every(({ path }) => path.startsWith(`${files[0].path.split('/')[0]}/`));

/** Gives `{ file, notes }`. `.git` and `.env*` do not leave the browser. */
export function folderArchive(files) {
  if (files.some(({ path }) => path.includes('/node_modules/'))) {
    throw new Error('A browser cannot read the links in node_modules. Drop a tar.gz of this folder, or use "lazuli deploy".');
  }
  const kept = files.filter(({ path }) => !isPrivate(path));
  const parts = kept.flatMap(({ file, path }) => [...entry('L', new Blob([path, '\0'])), ...entry('0', file)]);
  return {
    file: new File([...parts, new Uint8Array(2 * BLOCK_BYTES)], files[0].path.split('/')[0]),
    notes: kept.length < files.length ? ['Left out: .git and .env files.'] : [],
  };
}

/** In GNU's format an entry of type L holds the name of the next. The mode 0 lets the node tell programs by their content. */
function entry(type, content) {
  const header = new Uint8Array(BLOCK_BYTES);
  const put = (offset, text) => header.set(encoder.encode(text), offset);
  put(0, 'file');
  put(124, content.size.toString(8).padStart(11, '0'));
  put(148, ' '.repeat(8));
  put(156, type);
  put(257, 'ustar  ');
  put(148, `${header.reduce((sum, byte) => sum + byte).toString(8).padStart(6, '0')}\0`);
  return [header, content, new Uint8Array((BLOCK_BYTES - content.size % BLOCK_BYTES) % BLOCK_BYTES)];
}
