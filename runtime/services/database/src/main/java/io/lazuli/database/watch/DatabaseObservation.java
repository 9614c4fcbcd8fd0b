package io.lazuli.database.watch;

import io.lazuli.api.database.ArchiveApi.Archive;
import io.lazuli.api.monitor.DatabaseFacts;
import io.lazuli.api.monitor.TroubleApi.Trouble;
import io.lazuli.database.model.DatabaseStatus;
import io.lazuli.database.model.Definition;
import io.lazuli.database.model.DiskPressure;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A snapshot of one database. Its status and its archive are empty if they were not reported in time. */
record DatabaseObservation(Definition definition, Optional<DatabaseStatus> status, Optional<Archive> archive) {

    String name() {
        return definition.name();
    }

    /** Whether it is not ready and may need that node. An empty name stands for any node. */
    boolean lacksCopiesBeside(String node) {
        return status.map(seen -> seen.health() != DatabaseStatus.Health.READY && (node.isEmpty() || seen.copies().stream()
                .anyMatch(copy -> copy.node().equals(node) && copy.role() != DatabaseStatus.Role.FAILED
                        && copy.role() != DatabaseStatus.Role.AWAY))).orElse(true);
    }

    DatabaseFacts.Database facts() {
        Optional<DatabaseFacts.Archive> archived =
                archive.map(seen -> new DatabaseFacts.Archive(!seen.failure().isEmpty(), !seen.testFailure().isEmpty()));
        return new DatabaseFacts.Database(name(), definition.id(), definition.project(),
                definition.majorVersion(), status.map(this::state).orElse(null), archived.orElse(null));
    }

    private DatabaseFacts.State state(DatabaseStatus seen) {
        List<Trouble> troubles = new ArrayList<>(DatabaseTroubles.of(name(), seen));
        archive.map(DatabaseTroubles::of).ifPresent(troubles::addAll);
        return new DatabaseFacts.State(
                seen.serves(), seen.health() == DatabaseStatus.Health.WAITING, seen.room() != DiskPressure.AMPLE,
                seen.epoch(), seen.primary(), seen.failovers(), seen.wantedCopies(), List.copyOf(troubles));
    }
}
