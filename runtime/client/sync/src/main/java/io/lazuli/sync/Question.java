package io.lazuli.sync;

import java.util.List;

/**
 * Why a folder has stopped.
 *
 * @param text what has happened, in sentences; the command line adds the commands that answer
 */
public record Question(Kind kind, String text) {

    /** What is in doubt. */
    public enum Kind { MANY_DELETIONS, FOLDER_MISSING, OTHER_HISTORY, OTHER_CONTAINER, MOUNT_MISSING }

    /** What the user may say. */
    public enum Answer {
        /** Carry out the deletions that were asked about. */
        DELETE,
        /** Delete nothing: each side gets what only the other has. After a restore the newer content keeps a name. */
        MERGE,
        /** As MERGE after a restore, but the container's content keeps a name. */
        RESTORED
    }

    public List<Answer> answers() {
        return switch (kind) {
            case MANY_DELETIONS, MOUNT_MISSING -> List.of(Answer.DELETE, Answer.MERGE);
            case OTHER_HISTORY -> List.of(Answer.MERGE, Answer.RESTORED);
            case FOLDER_MISSING, OTHER_CONTAINER -> List.of(Answer.MERGE);
        };
    }
}
