package io.lazuli.storage.store.disk;

import java.util.Optional;

/**
 * Detects a failing disk from small probe writes, one at a time. The disk is unhealthy when a write fails or takes
 * {@link #LATE_LOOKS}, and healthy again after {@link #WELL_LOOKS} without either. Time is counted in polls, so a paused or
 * starved machine, whose polls are late too, raises no false alarm. Pure, not thread-safe.
 */
final class DiskFailureDetector {

    /** The interval between polls. */
    static final long LOOK_MILLIS = 250;
    /** Two seconds. */
    static final int LATE_LOOKS = 8;
    /** Half a minute. */
    static final int WELL_LOOKS = 120;

    private boolean underWay;
    private int looksUnderWay;
    private int looksWithoutTrouble;
    private Optional<DiskTrouble> trouble = Optional.empty();

    void begun() {
        underWay = true;
        looksUnderWay = 0;
    }

    void ended() {
        underWay = false;
    }

    /** The write that was begun has failed. */
    void failed(String reason, long nowMillis) {
        underWay = false;
        troubled(new DiskTrouble("writes fail (" + reason + ")", nowMillis));
    }

    /** To be called every {@link #LOOK_MILLIS}, also while a write hangs. */
    void look(long nowMillis) {
        if (underWay && ++looksUnderWay >= LATE_LOOKS) {
            troubled(new DiskTrouble("writes take more than " + LATE_LOOKS * LOOK_MILLIS / 1_000 + " seconds", nowMillis));
        } else if (trouble.isPresent() && ++looksWithoutTrouble >= WELL_LOOKS) {
            trouble = Optional.empty();
        }
    }

    /** What is wrong with the disk, or was until lately. */
    Optional<DiskTrouble> trouble() {
        return trouble;
    }

    private void troubled(DiskTrouble now) {
        looksWithoutTrouble = 0;
        if (trouble.isEmpty()) {
            trouble = Optional.of(now);
        }
    }
}
