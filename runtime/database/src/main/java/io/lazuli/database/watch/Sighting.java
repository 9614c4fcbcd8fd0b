package io.lazuli.database.watch;

import io.lazuli.api.monitor.DatabaseFacts;
import io.lazuli.database.model.DatabaseStatus;
import io.lazuli.database.model.Definition;
import io.lazuli.database.model.Room;
import java.util.Optional;

/** One database at one look. Its status is empty if its supervisor did not answer in time. */
record Sighting(Definition definition, Optional<DatabaseStatus> status) {

    String name() {
        return definition.name();
    }

    DatabaseFacts.Database facts() {
        return new DatabaseFacts.Database(name(), definition.id(), definition.project(),
                definition.majorVersion(), status.map(this::state).orElse(null));
    }

    private DatabaseFacts.State state(DatabaseStatus seen) {
        return new DatabaseFacts.State(seen.serves(), seen.health() == DatabaseStatus.Health.WAITING, seen.room() != Room.AMPLE,
                seen.epoch(), seen.primary(), seen.failovers(), seen.wantedCopies(), DatabaseTroubles.of(name(), seen));
    }
}
