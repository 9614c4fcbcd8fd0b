package io.lazuli.database.model;

import java.util.Optional;

/**
 * The health of a server. A separate thread probes it, so it is known even while the copy's thread hangs.
 *
 * @param fault why it cannot serve, although it may answer. It is empty if it can
 * @param probeAgeMillis since the last probe that has ended began
 * @param started the settings with which the server runs
 * @param refusal present while it does not start with the wanted settings
 */
public record ServerHealth(
        Optional<Fault> fault, long probeAgeMillis, StartSettings started, Optional<Refusal> refusal, ServerFacts facts) {

    public static final ServerHealth NONE =
            new ServerHealth(Optional.empty(), 0, StartSettings.NONE, Optional.empty(), ServerFacts.NONE);

    public enum Cause {
        /** The disk hangs or fails, or the machine lacks the locale. */
        MACHINE,
        /** Files are gone or unreadable. A new copy helps. */
        FILES,
        /** A restart helps, because each start writes the configuration anew. */
        CONFIGURATION,
        /** Its owner has closed or dropped the database. All copies have that, so no failover helps. */
        OWNER
    }

    /** @param text follows "the copy", without a full stop */
    public record Fault(Cause cause, String text) {}

    /** @param reason in the words of PostgreSQL */
    public record Refusal(StartSettings settings, String reason) {}

    public boolean has(Cause cause) {
        return fault.filter(known -> known.cause() == cause).isPresent();
    }

    public boolean refuses(StartSettings wanted) {
        return refusal.filter(known -> known.settings().equals(wanted)).isPresent();
    }

    /** Whether another copy may serve better. No SQL can make this true. */
    public boolean isUnfit() {
        return fault.isPresent() && !has(Cause.OWNER);
    }
}
