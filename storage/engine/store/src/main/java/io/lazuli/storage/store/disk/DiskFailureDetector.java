package io.lazuli.storage.store.disk;

import java.util.Optional;

/**
 * Detects a failing disk from small probe writes, one at a time. The disk is unhealthy when a write fails or takes
 * {@link #LATE_POLLS}, and healthy again after {@link #RECOVERY_POLLS} without either. Time is counted in polls, so a paused or
 * starved machine, whose polls are late too, raises no false alarm. Pure, not thread-safe.
 */
final class DiskFailureDetector {

    /** The interval between polls. */
    static final long POLL_MILLIS = 250;
    /** Two seconds. */
    static final int LATE_POLLS = 8;
    /** Half a minute. */
    static final int RECOVERY_POLLS = 120;

    private boolean underWay;
    private int pollsUnderWay;
    private int pollsWithoutTrouble;
    private Optional<DiskTrouble> trouble = Optional.empty();

    void begun() {
        underWay = true;
        pollsUnderWay = 0;
    }

    void ended() {
        underWay = false;
    }

    /** The write that was begun has failed. */
    void failed(String reason, long nowMillis) {
        underWay = false;
        troubled(new DiskTrouble("writes fail (" + reason + ")", nowMillis));
    }

    /** To be called every {@link #POLL_MILLIS}, also while a write hangs. */
    void poll(long nowMillis) {
        if (underWay && ++pollsUnderWay >= LATE_POLLS) {
            troubled(new DiskTrouble("writes take more than " + LATE_POLLS * POLL_MILLIS / 1_000 + " seconds", nowMillis));
        } else if (trouble.isPresent() && ++pollsWithoutTrouble >= RECOVERY_POLLS) {
            trouble = Optional.empty();
        }
    }

    /** What is wrong with the disk, or was until lately. */
    Optional<DiskTrouble> trouble() {
        return trouble;
    }

    private void troubled(DiskTrouble now) {
        pollsWithoutTrouble = 0;
        if (trouble.isEmpty()) {
            trouble = Optional.of(now);
        }
    }
}
