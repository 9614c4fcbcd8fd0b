package io.lazuli.database.copy;

import io.lazuli.database.model.Definition;
import io.lazuli.database.plan.Report;
import java.io.IOException;
import java.util.Optional;

/** What a copy needs of its node, beside its server. */
public interface CopyEnvironment {

    /** Empty if it is missing or damaged. */
    Optional<CopyRecord> load() throws IOException;

    /** Returns when it is synced. */
    void save(CopyRecord record) throws IOException;

    /** Whether a database of this size fits in place of the copy's present data. */
    boolean hasRoomFor(long sizeBytes) throws IOException;

    Report.Host host();

    /** Passes it on to the supervisor and the edges. */
    void publish(Definition definition, Report report);

    /** Lower-case letters and digits that never repeat. */
    String randomWord();

    /** Of a monotonic clock. */
    long nowMillis();

    /** Writes a line about this copy to the node's log. */
    void note(String text);
}
