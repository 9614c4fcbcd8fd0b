package io.lazuli.builder.control;

import java.util.Locale;

/** A build only moves forward, and never leaves an end. The names are stored. */
enum BuildState {
    UPLOADING, QUEUED, RUNNING, SUCCEEDED, FAILED, STOPPED, SUPERSEDED, LOST;

    boolean isEnd() {
        return compareTo(RUNNING) > 0;
    }

    /** Such as {@code Queued}. */
    String word() {
        return name().charAt(0) + name().substring(1).toLowerCase(Locale.ROOT);
    }
}
