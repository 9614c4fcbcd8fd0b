package io.lazuli.sync;

/**
 * Something that has happened, or would in a dry run.
 *
 * @param path below the folder, with a slash at the end for a folder; empty if the event is about no file
 * @param detail as the kind says, or empty
 * @param sha256 of the content in hex, for UPLOADED, COPIED and DOWNLOADED files that this computer has read; else empty
 */
public record SyncEvent(Kind kind, String path, String detail, long bytes, String sha256) {

    /** What has happened. */
    public enum Kind {
        UPLOADED,
        /** Stored by a copy or a move inside the cloud. The detail is the source. */
        COPIED,
        DOWNLOADED,
        DELETED_REMOTE,
        DELETED_LOCAL,
        /** A file or folder was renamed here, as it was in the cloud. The detail is its old name. */
        RENAMED,
        /** Both were kept. The detail is the name of the conflict copy; a dry run has none, and has not compared the bytes. */
        CONFLICT,
        /** This file is not synced. The detail says why. */
        PROBLEM,
        /** The detail is a sentence for the user, such as that the cloud cannot be reached. */
        NOTICE,
        /** A folder that is watched has nothing left to do. */
        IDLE
    }

    static SyncEvent of(Kind kind, String path, String detail) {
        return new SyncEvent(kind, path, detail, 0, "");
    }
}
