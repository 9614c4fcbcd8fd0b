package io.lazuli.database.engine;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/** The replication slots of a primary. Its agent and a copy that is rebuilt may change them at the same time. */
final class Slots {

    private static final Duration RELEASE_TIMEOUT = Duration.ofSeconds(15);
    /** The slot is in use, exists already, or is gone already. */
    private static final Set<String> STATES_OF_RACES = Set.of("55006", "42710", "42704");

    private Slots() {}

    /** Leaves exactly these slots. One that has lost its WAL is made anew. */
    static void keepOnly(AdminSession session, List<String> slots) throws IOException, InterruptedException {
        replace(session, slots, "not temporary and (slot_name <> all (?) or wal_status = 'lost')");
    }

    /** Makes sure that the slot keeps WAL, and that no earlier connection holds it. */
    static void claim(AdminSession session, String slot) throws IOException, InterruptedException {
        replace(session, List.of(slot), "slot_name = any (?) and (active or wal_status in ('lost', 'unreserved'))");
    }

    private static void replace(AdminSession session, List<String> slots, String unwanted)
            throws IOException, InterruptedException {
        Deadline deadline = new Deadline(RELEASE_TIMEOUT);
        while (true) {
            try {
                session.execute("select pg_terminate_backend(active_pid), pg_drop_replication_slot(slot_name)"
                        + " from pg_replication_slots where " + unwanted, slots);
                session.execute("select pg_create_physical_replication_slot(wanted, true) from unnest(?::name[]) wanted"
                        + " where wanted not in (select slot_name from pg_replication_slots)", slots);
                return;
            } catch (IOException e) {
                if (!STATES_OF_RACES.contains(AdminSession.state(e)) || deadline.hasPassed()) {
                    throw e;
                }
                deadline.pause();
            }
        }
    }
}
