package io.lazuli.sync;

/** Which changes travel. One way only loses no work either: what has changed on both sides is kept twice. */
public enum Direction {
    BOTH,
    /** The folder is never changed. Its changes and deletions go to the container, and those of the container stay there. */
    UP,
    /** The container is never changed. Its changes and deletions come to the folder, and those of the folder stay there. */
    DOWN
}
