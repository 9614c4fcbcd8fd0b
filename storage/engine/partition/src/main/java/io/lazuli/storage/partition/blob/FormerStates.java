package io.lazuli.storage.partition.blob;

import io.lazuli.storage.partition.blob.BlobContent.Pages;
import io.lazuli.storage.partition.blob.BlobState.Deleted;

/**
 * What becomes of a current state that is about to be replaced. With versioning it stays as a version; with soft delete only, what is overwritten
 * stays as a deleted snapshot; otherwise it goes, with its content. A container that keeps versions has a version for
 * {@value BlobLimits#KEPT_VERSION_DAYS} days besides, wherever versioning makes none. Sources: "Blob versioning", "Soft delete for blobs".
 */
final class FormerStates {

    private FormerStates() {}

    /** Keeps or drops the state whose content is about to be replaced. @return whether something of it stays that the count of snapshots does not tell */
    static boolean replaced(BlobEdit edit, AccountRules rules) {
        BlobState was = ProvenanceDecisions.replaced(edit);
        if (was == null || !was.hasContent()) {
            return false;
        }
        Deleted deletion = was.deleted() == null ? edit.deletion(rules) : was.deleted();
        if (was.exists() && stays(was, rules)) {
            asVersion(edit, was, was.contentShared());
            return true;
        }
        boolean kept = keep(edit, was, deletion != null);
        if (deletion != null) {
            edit.putAside(new BlobStateBuilder(was).aside(edit.ticks(), 0).deleted(deletion).contentShared(was.contentShared() || kept));
        } else if (!kept) {
            if (!was.contentShared()) {
                edit.dropContent(was.content());
            }
            return was.contentShared() && was.snapshotCount() == 0;
        }
        return true;
    }

    /**
     * Puts a state that versioning does not keep aside for a time, if its container wants that.
     *
     * @param staysDeleted whether soft delete keeps it, too
     * @return whether a version has its content now
     */
    static boolean keep(BlobEdit edit, BlobState was, boolean staysDeleted) {
        if (!edit.keepsVersions() || !was.exists() || was.isIncompleteCopy()) {
            return false;
        }
        // After a wrong clock, several states may have one date. Their ETags differ.
        long version = ContainerDecisions.etag(was.modifiedTicks()).equals(was.etag()) ? was.modifiedTicks() : was.change();
        if (!hasImmutableVersion(edit, was, version)) {
            edit.putAside(new BlobStateBuilder(was).aside(0, version).contentShared(was.contentShared() || staysDeleted)
                    .kept(new Deleted(edit.nowMillis(), BlobLimits.KEPT_VERSION_DAYS)));
        }
        return true;
    }

    /** A blob that was undeleted has a kept version already, and a client may have protected that. */
    private static boolean hasImmutableVersion(BlobEdit edit, BlobState was, long version) {
        BlobState earlier = was.contentShared() && was.hasFormer() && was.versionTicks() == 0 ? edit.version(version) : null;
        return earlier != null && earlier.isImmutable(edit.nowMillis());
    }

    /** Whether a state that is replaced or deleted stays as a version. Those that are versions stay, also after versioning was switched off. */
    static boolean stays(BlobState was, AccountRules rules) {
        return rules.versioning() || was.isCurrentVersion();
    }

    /** @param shared whether another state has its content, too */
    static void asVersion(BlobEdit edit, BlobState was, boolean shared) {
        if (!hasImmutableVersion(edit, was, versionOf(was))) {
            edit.putAside(new BlobStateBuilder(was).aside(0, versionOf(was)).contentShared(shared));
        }
    }

    /** Under which a state is known as a version: one that was written without versioning, by when that was. */
    static long versionOf(BlobState was) {
        return was.versionTicks() != 0 ? was.versionTicks() : was.modifiedTicks();
    }

    /** The current state's successor with the same content, which a state beside it shares from now on. */
    static BlobStateBuilder sharing(BlobState was) {
        BlobContent content = was.content() instanceof Pages pages ? PageMap.nextGeneration(pages) : was.content();
        return new BlobStateBuilder(was).content(content).contentShared(true);
    }
}
