package io.lazuli.cli.diagnosis;

import io.lazuli.api.monitor.TroubleApi.Trouble;

/**
 * A service's check in {@code lazuli doctor}. It runs only while the cloud serves.
 *
 * @param <F> its facts
 */
public interface ServiceCheck<F> {

    Check check();

    /** The check is skipped unless all nodes that answer understand this format level. */
    int formatLevel();

    /**
     * Asks the cloud, and judges nothing. The doctor reports an {@code AdminException} or {@code CliException} as the reason why
     * this was not checked.
     */
    F gather(CloudProbe cloud);

    /** A pure function: it reads no clock, file or network. */
    void judge(F facts, Diagnosis diagnosis);

    /** The check that is reported as not checked if {@link #gather} fails: this one, or an earlier one that it extends. */
    default Check failsAs() {
        return check();
    }

    /** Whether its findings cover this trouble, which the check {@code work} then leaves out. */
    default boolean explains(Trouble trouble) {
        return false;
    }
}
