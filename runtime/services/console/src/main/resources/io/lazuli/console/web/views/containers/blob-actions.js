/** Deletes and restores blobs and whole folders. Each function gives whether anything may have changed. */
import { confirmDestroy, formDialog, h, plural, sentence, toast } from '../../ui/index.js';
import { inParallel } from '../storage/parallel.js';
import { protectionOf } from '../storage/protection.js';
import { deleteBlob, findBlob, listBlobs, pagesOfBlobs, promote, undeleteBlob, WITH_DELETED } from './blob-service.js';
import { visible } from './places.js';
import * as recovery from './recovery.js';

const PARALLEL_CHANGES = 4;
const MAX_COUNTED_BLOBS = 1000;
const MAX_FAILURES = 100;

export const isDeleted = entry => Boolean(entry.softDeleted || entry.versionsOnly);

export async function askToDelete(entries) {
  const folders = entries.filter(entry => entry.folder);
  const [protection, content] = await Promise.all([
    protectionOf(entries[0].account),
    folders.length === 1 && listBlobs(folders[0], { prefix: folders[0].name, max: MAX_COUNTED_BLOBS }),
  ]);
  const counted = content && `${content.next ? 'at least ' : ''}${plural(content.entries.length, 'blob')}`;
  const known = [...entries.filter(entry => !entry.folder), ...content ? content.entries : []];
  const allKnown = folders.length === 0 || content && !content.next;
  const kept = recovery.ofBlobs(protection, allKnown && known.length > 0 && known.every(blob => blob.currentVersion));
  const run = new Run('Deleted', blob => deleteBlob(blob).catch(unlessGone));
  await confirmDestroy({
    title: entries.length > 1 ? `Delete ${entries.length} entries?` : folders.length > 0 ? 'Delete folder?' : 'Delete blob?',
    names: entries.map(entry => visible(entry.name)), recovery: kept,
    text: [
      folders.length > 0 && `A folder goes with all that is in it${counted ? `: ${counted}` : ''}. `,
      !kept && 'Snapshots are deleted too. ',
      !kept && known.some(blob => blob.currentVersion)
        && 'Only blobs that were written while versioning was on stay as versions.',
    ].filter(Boolean).join(''),
    typeName: !kept && folders.length > 0 ? 'delete' : undefined,
    action: dialog => run.over(entries, {}, dialog),
  }).catch(error => run.reportLate(error));
  return run.started;
}

/** What somebody else has deleted meanwhile is gone, as it should be. */
function unlessGone(error) {
  if (error.code !== 'BlobNotFound') throw error;
}

export async function askToRestore(entries) {
  if (entries.length === 1 && !entries[0].folder) {
    toast(await restore(entries[0]) ? 'Restored 1 blob.' : 'The blob is being restored in the background.');
    return true;
  }
  const run = new Run('Restored', restore);
  await formDialog({
    title: 'Restore deleted blobs?', submit: 'Restore',
    fields: h('p', 'The selected blobs come back, and all deleted blobs in the selected folders, whenever they were deleted. ',
      'Blobs that exist stay as they are.'),
    onsubmit: (values, dialog) => run.over(entries, { include: WITH_DELETED, wanted: isDeleted }, dialog),
  }).catch(error => run.reportLate(error));
  return run.started;
}

/** Gives whether the blob is complete already. */
async function restore(entry) {
  if (entry.softDeleted) return Boolean(await undeleteBlob(entry));
  const newest = await findBlob(entry);
  if (!newest) throw new Error('Its last version is gone.');
  return promote(newest, false);
}

/** One change of many blobs. It shows its progress in a dialog, stops when that is closed, and goes on past blobs that refuse. */
class Run {
  started = false;
  #verb;
  #change;
  #status = h('p', { role: 'status', class: 'muted' });
  #done = 0;

  constructor(verb, change) {
    this.#verb = verb;
    this.#change = change;
  }

  async over(entries, { include, wanted = () => true }, dialog) {
    const { signal } = dialog;
    const failures = [];
    const changeAll = blobs => inParallel(blobs.filter(wanted), PARALLEL_CHANGES, async blob => {
      signal.throwIfAborted();
      try {
        await this.#change(blob);
        this.#done++;
        this.#status.textContent = `${this.#summary()} Cancel stops the rest.`;
      } catch (error) {
        failures.push({ blob, error });
        const ofThisBlob = error.status === undefined || [404, 409, 412].includes(error.status);
        if (!ofThisBlob || failures.length >= MAX_FAILURES) throw error;
      }
    });
    this.started = true;
    dialog.querySelector('.dialog-body').append(this.#status);
    try {
      await changeAll(entries.filter(entry => !entry.folder));
      for (const folder of entries.filter(entry => entry.folder)) {
        for await (const blobs of pagesOfBlobs(folder, { prefix: folder.name, include, signal })) await changeAll(blobs);
      }
    } finally {
      this.#status.textContent = this.#summary();
    }
    if (failures.length > 0) {
      const [{ blob, error }] = failures;
      const cause = `“${visible(blob.name)}”: ${sentence(error.message)}`;
      throw new Error(`${plural(failures.length, 'blob')} could not be changed. ${cause}`);
    }
    toast(this.#summary());
  }

  /** For a failure after the dialog was closed. */
  reportLate(error) {
    toast(`${error.name === 'AbortError' ? 'Stopped.' : sentence(error.message)} ${this.#summary()}`, { tone: 'warn' });
  }

  #summary() {
    return `${this.#verb} ${plural(this.#done, 'blob')}.`;
  }
}
