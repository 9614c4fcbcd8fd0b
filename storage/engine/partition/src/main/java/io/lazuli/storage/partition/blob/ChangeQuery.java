package io.lazuli.storage.partition.blob;

import java.time.Duration;

/**
 * Which changes of a container are wanted.
 *
 * @param prefix of the names; empty for all
 * @param cursor as the last page named it; null asks for no changes, only for a cursor that stands behind all changes so far
 * @param maxResults 1 to {@value #MAX_RESULTS}
 * @param maxWait how long to wait if there is no change yet; zero to {@link #MAX_WAIT}
 * @param maySwitchOn whether a container that records no changes begins to do so
 */
public record ChangeQuery(String prefix, String cursor, int maxResults, Duration maxWait, boolean maySwitchOn) {

    public static final int MAX_RESULTS = 5_000;
    public static final Duration MAX_WAIT = Duration.ofSeconds(60);
}
