package io.lazuli.sync;

/** What the folder has under a name. */
sealed interface Local {

    /** The system has said that there is nothing. */
    record Absent() implements Local {}

    record File(FileFingerprint fingerprint) implements Local {}

    record Folder(boolean empty) implements Local {}

    /** Something that cannot be synced or cannot be seen. It is never taken for a deletion. */
    record Blocked(String reason) implements Local {}
}
