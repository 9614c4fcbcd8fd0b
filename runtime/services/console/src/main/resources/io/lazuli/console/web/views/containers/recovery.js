/** Says what an account's protection keeps of data that are about to go. Undefined means that nothing is kept. Pure. */

const days = count => `${count} ${count === 1 ? 'day' : 'days'}`;

/** `allVersioned`: all blobs are known to be versions. These stay when deleted, also after versioning was switched off. */
export function ofBlobs({ versioning, softDeleteDays }, allVersioned) {
  if (versioning || allVersioned) {
    return 'A deleted blob stays as a version. You can restore it under “Show deleted”. Snapshots '
      + (softDeleteDays > 0 ? `are kept for ${days(softDeleteDays)}.` : 'are deleted for good.');
  }
  return softDeleteDays > 0
    ? `Soft delete is on. For ${days(softDeleteDays)} you can restore a blob under “Show deleted”.` : undefined;
}

export function ofReplaced({ versioning, softDeleteDays }, versioned) {
  if (versioning || versioned) return 'What is replaced stays as a version. You can restore it from the history of its blob.';
  return softDeleteDays > 0
    ? `Soft delete is on. For ${days(softDeleteDays)} what is replaced stays in the history of its blob.` : undefined;
}

export const ofFormerState = ({ softDeleteDays }) =>
  softDeleteDays > 0 ? `Soft delete is on. For ${days(softDeleteDays)} you can undelete it in this history.` : undefined;

export const ofContainer = ({ containerRetentionDays }) => containerRetentionDays > 0
  ? `For ${days(containerRetentionDays)} you can restore it under “Show deleted”, while no other container has its name.`
  : undefined;
