package io.lazuli.sync;

/** The next step for one name. Stored by name. */
enum Action {
    NOTHING,
    /** It cannot be synced. */
    REPORT,
    /** Both sides have lost it. */
    FORGET,
    /** Both sides have the folder. */
    RECORD_FOLDER,
    /** Read the local file, only to learn whether it has changed. */
    CHECK,
    SEND,
    SEND_ATTRIBUTES,
    SEND_FOLDER,
    /** Download; then {@link Decision#merge} says what becomes of a local file. */
    FETCH,
    FETCH_FOLDER,
    /** Give the blob the name of a conflict copy, because a folder has its name. */
    YIELD,
    DELETE_REMOTE,
    DELETE_LOCAL;

    boolean deletes() {
        return this == DELETE_REMOTE || this == DELETE_LOCAL;
    }
}
