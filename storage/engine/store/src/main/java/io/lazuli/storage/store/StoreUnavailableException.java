package io.lazuli.storage.store;

/** The store cannot answer now: no leader, no answer in time, or too much pending. */
public final class StoreUnavailableException extends RuntimeException {

    private final boolean definitelyNotApplied;
    private final boolean damaged;

    public StoreUnavailableException(String message, boolean definitelyNotApplied) {
        this(message, definitelyNotApplied, false);
    }

    public StoreUnavailableException(String message, boolean definitelyNotApplied, boolean damaged) {
        super(message, null, false, false);
        this.damaged = damaged;
        this.definitelyNotApplied = definitelyNotApplied;
    }

    /** True if a commit that failed so has certainly changed nothing; false if its outcome is unknown. */
    public boolean definitelyNotApplied() {
        return definitelyNotApplied;
    }

    /** True if the rows are damaged and no sound copy is at hand. The message then names the file and the way out. */
    public boolean isDamaged() {
        return damaged;
    }
}
