package io.lazuli.support.link;

import java.util.List;
import java.util.Optional;

/** What a {@link Request} is answered. */
public sealed interface Reply {

    Done DONE = new Done();

    /** What was to be stored is durable. */
    record Done() implements Reply {}

    /** One page of a journal. */
    record Events(long highestSequenceNr, List<JournalEntry> events, boolean more) implements Reply {}

    /** The newest of those selected. */
    record Snapshot(Optional<JournalEntry> snapshot) implements Reply {}
}
