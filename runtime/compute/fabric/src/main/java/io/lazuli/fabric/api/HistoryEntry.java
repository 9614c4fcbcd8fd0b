package io.lazuli.fabric.api;

import java.util.List;

/**
 * One version of a deployment: enough to make it again from its package.
 *
 * @param requestIds of the request that made it, and of one that cancelled it
 * @param atMillis when it was asked for, epoch milliseconds
 * @param error why it failed; empty otherwise. A first or kept version that has not come up has one, although it is live
 * @param dataOfVersion of a rollback with data: the version to whose state the volumes return. Otherwise it is 0
 */
public record HistoryEntry(
        int version, Cause cause, String packageDigest, Overrides overrides, List<String> requestIds, long atMillis,
        Outcome outcome, String error, int dataOfVersion, BuildOrigin origin) {

    /** Begins the request id of an update that a new version of a secret has caused. No client can send such an id. */
    public static final String FOR_SECRETS = "secrets:";
    /** Begins the request id of a rolling restart. No client can send such an id either. */
    public static final String FOR_RESTART = "restart:";
    /** Begins the request id of a restart that a new password of a database has caused. */
    public static final String FOR_PASSWORDS = FOR_RESTART + "passwords:";

    /** The command that made a version. */
    public enum Cause { DEPLOY, SET, ROLLBACK, STAGE, SWAP }

    /** A version that has failed or was cancelled may still be on its way back. */
    public enum Outcome { RUNNING, SUCCEEDED, FAILED, CANCELLED }

    public HistoryEntry {
        requestIds = List.copyOf(requestIds);
        // A node of an earlier version sends none.
        origin = origin == null ? BuildOrigin.NONE : origin;
    }

    public HistoryEntry(int version, Cause cause, String packageDigest, Overrides overrides, List<String> requestIds,
            long atMillis, Outcome outcome, String error) {
        this(version, cause, packageDigest, overrides, requestIds, atMillis, outcome, error, 0, BuildOrigin.NONE);
    }

    /** Whether all of production has run it, so that a rollback may return to it. */
    public boolean wasLive() {
        return outcome == Outcome.SUCCEEDED && cause != Cause.STAGE;
    }

    /** The outcome that people are told: a live version that has not come up has failed. */
    public Outcome shownOutcome() {
        return wasLive() && !error.isEmpty() ? Outcome.FAILED : outcome;
    }

    /** Whether the cloud has made it, for new versions of secrets. Its cause is {@link Cause#SET}. */
    public boolean followsSecrets() {
        return requestIds.stream().anyMatch(id -> id.startsWith(FOR_SECRETS));
    }

    /** Whether the cloud has made it, for new passwords of databases. It is a restart too. */
    public boolean followsPasswords() {
        return requestIds.stream().anyMatch(id -> id.startsWith(FOR_PASSWORDS));
    }

    /** Whether it differs from the version before it only by new instances. Its cause is {@link Cause#SET}. */
    public boolean isRestart() {
        return requestIds.stream().anyMatch(id -> id.startsWith(FOR_RESTART));
    }

    public HistoryEntry withOverrides(Overrides others) {
        return new HistoryEntry(
                version, cause, packageDigest, others, requestIds, atMillis, outcome, error, dataOfVersion, origin);
    }

    public HistoryEntry withDataOf(int other) {
        return new HistoryEntry(version, cause, packageDigest, overrides, requestIds, atMillis, outcome, error, other, origin);
    }

    public HistoryEntry withOrigin(BuildOrigin other) {
        return new HistoryEntry(
                version, cause, packageDigest, overrides, requestIds, atMillis, outcome, error, dataOfVersion, other);
    }

    public HistoryEntry ended(Outcome how, String why) {
        return new HistoryEntry(version, cause, packageDigest, overrides, requestIds, atMillis, how, why, dataOfVersion, origin);
    }

    public HistoryEntry cancelledBy(String requestId) {
        return new HistoryEntry(version, cause, packageDigest, overrides, List.of(requestIds.getFirst(), requestId), atMillis,
                outcome == Outcome.RUNNING ? Outcome.CANCELLED : outcome, error, dataOfVersion, origin);
    }
}
