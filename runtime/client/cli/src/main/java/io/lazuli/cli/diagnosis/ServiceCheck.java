package io.lazuli.cli.diagnosis;

import io.lazuli.api.monitor.TroubleApi.Trouble;

/**
 * A service's check in {@code lazuli doctor}. It runs only while the cloud serves.
 *
 * @param <F> its facts
 */
public abstract class ServiceCheck<F> {

    private final Check check;
    private final int formatLevel;

    /** @param formatLevel the check is skipped unless all nodes that answer understand it */
    protected ServiceCheck(Check check, int formatLevel) {
        this.check = check;
        this.formatLevel = formatLevel;
    }

    public final Check check() {
        return check;
    }

    public final int formatLevel() {
        return formatLevel;
    }

    /**
     * Asks the cloud, and judges nothing. The doctor reports an {@code AdminException} or {@code CliException} as the reason why
     * this was not checked.
     */
    public abstract F gather(CloudProbe cloud);

    /** A pure function: it reads no clock, file or network. */
    public abstract void judge(F facts, Diagnosis diagnosis);

    /** The check that is reported as not checked if {@link #gather} fails: this one, or an earlier one that it extends. */
    public Check failsAs() {
        return check();
    }

    /** Whether its findings cover this trouble, which the check {@code work} then leaves out. */
    public boolean explains(Trouble trouble) {
        return false;
    }
}
