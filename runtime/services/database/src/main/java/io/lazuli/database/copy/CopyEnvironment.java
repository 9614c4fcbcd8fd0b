package io.lazuli.database.copy;

import io.lazuli.database.model.Definition;
import io.lazuli.database.plan.Report;
import java.io.IOException;
import java.util.Optional;

/** The services that a copy needs from its node, apart from its server. */
public interface CopyEnvironment {

    /** Returns empty if the record is missing or damaged. */
    Optional<CopyRecord> load() throws IOException;

    /** Returns after the record is synced to disk. */
    void save(CopyRecord record) throws IOException;

    /** Whether a database of this size fits in place of the copy's present data. */
    boolean hasRoomFor(long sizeBytes) throws IOException;

    Report.Host host();

    /** Sends the report to the supervisor and the edges. */
    void publish(Definition definition, Report report);

    /** Lower-case letters and digits that never repeat. */
    String randomWord();

    /** Reads a monotonic clock. */
    long nowMillis();

    /** Writes a line about this copy to the node's log. */
    void note(String text);
}
