package io.lazuli.support.link;

import java.util.List;

/** Requests to one journal take effect in their order. All ranges include their ends. */
public sealed interface JournalRequest extends Request {

    JournalId id();

    /** @param copy the number of the entity's copy that asks; 0 for an actor */
    record JournalId(String persistenceId, long copy) {}

    /** Of snapshots. */
    record Selection(long minSequenceNr, long maxSequenceNr, long minTimestampMillis, long maxTimestampMillis) {}

    /** @param recover whether earlier writers are fenced first */
    record ReadEvents(JournalId id, boolean recover, long fromSequenceNr, long toSequenceNr) implements JournalRequest {}

    /**
     * Atomic. Fails unless the first number follows the highest. Numbers of rejected events have no entry.
     *
     * @param replace whether the event before is deleted, as with a durable state
     */
    record WriteEvents(JournalId id, long firstSequenceNr, long lastSequenceNr, List<JournalEntry> events, boolean replace)
            implements JournalRequest {}

    /** Their numbers are never used again. */
    record DeleteEvents(JournalId id, long toSequenceNr) implements JournalRequest {}

    /** Fences earlier writers first. */
    record LoadSnapshot(JournalId id, Selection selection) implements JournalRequest {}

    /** Replaces one of the same sequence number. */
    record SaveSnapshot(JournalId id, JournalEntry snapshot) implements JournalRequest {}

    /** Those that exist of the selection. */
    record DeleteSnapshots(JournalId id, Selection selection) implements JournalRequest {}
}
