package io.lazuli.sync;

import java.util.List;

/**
 * Why a folder has stopped.
 *
 * @param text what has happened, in sentences; the command line adds the commands that answer
 */
public record Question(Kind kind, String text) {

    /** What is in doubt. */
    public enum Kind { MANY_DELETIONS, FOLDER_MISSING, OTHER_HISTORY, OTHER_CONTAINER }

    /** What the user may say. */
    public enum Answer {
        /** Carry out the deletions that were asked about. */
        DELETE,
        /** Delete nothing: each side gets what only the other has. */
        MERGE
    }

    public List<Answer> answers() {
        return kind == Kind.MANY_DELETIONS ? List.of(Answer.DELETE, Answer.MERGE) : List.of(Answer.MERGE);
    }
}
