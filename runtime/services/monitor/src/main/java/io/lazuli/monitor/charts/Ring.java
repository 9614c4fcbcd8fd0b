package io.lazuli.monitor.charts;

/**
 * A fixed number of rows that are used in turn. Nothing is deleted by its date, so a wrong clock can neither add rows nor wipe
 * them: it overwrites one with each period, as a right clock does.
 */
enum Ring {

    MINUTES('m', 60_000, 25 * 60),
    HOURS('h', 3_600_000, 31 * 24);

    final byte tag;
    final long periodMillis;
    final int slots;

    Ring(char tag, long periodMillis, int slots) {
        this.tag = (byte) tag;
        this.periodMillis = periodMillis;
        this.slots = slots;
    }

    long startOf(long atMillis) {
        return Math.floorDiv(atMillis, periodMillis) * periodMillis;
    }

    int slotOf(long atMillis) {
        return Math.floorMod(Math.floorDiv(atMillis, periodMillis), slots);
    }
}
