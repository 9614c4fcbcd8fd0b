package io.lazuli.volume.snapshot;

/**
 * The sizes that decide which way the engine takes.
 *
 * @param maxPauseReadBytes more than this is read ahead, while the writers run
 * @param maxSpoolBytes of the packs that one pause fills
 * @param maxPauseWalkEntries a tree of this size is walked in each pause, which costs less than 10 ms
 */
record Tuning(int packBytes, long maxPauseReadBytes, long maxSpoolBytes, int maxPauseWalkEntries, boolean usesEvents,
        boolean syncs) {

    static final Tuning DEFAULT = new Tuning(4 << 20, 16 << 20, 1 << 30, 1000, true, true);
}
