package io.lazuli.database.archive;

import io.lazuli.database.engine.Seed;
import io.lazuli.database.model.DatabaseException.Reason;
import io.lazuli.database.model.Databases;
import io.lazuli.kernel.files.DurableFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The restores of one storage node. They go on if nobody asks for them, and end with the node. Any thread. */
final class Restorations {

    private static final Logger LOG = LoggerFactory.getLogger(Restorations.class);
    private static final int MAX_RUNNING = 3;
    private static final int MAX_REMEMBERED = 256;
    /** For the result to be fetched, and for a late write of the catalog to arrive. */
    private static final Duration MEMORY = Duration.ofMinutes(2);

    private final ArchiveContext archiveContext;
    private final ArchiveCatalog catalog;
    private final Map<String, Restoration> byKey = new HashMap<>();

    Restorations(ArchiveContext archiveContext, ArchiveCatalog catalog) {
        this.archiveContext = archiveContext;
        this.catalog = catalog;
    }

    /** It is empty if there is no such restore, and none can begin now. One that has failed for a moment begins again. */
    synchronized Optional<RestoreEndpoint.State> poll(String key, Optional<RestoreEndpoint.Task> task) {
        Optional<RestoreEndpoint.State> state = Optional.ofNullable(byKey.get(key)).map(Restoration::state);
        if (state.flatMap(RestoreEndpoint.State::refusal).equals(Optional.of(Reason.BUSY))) {
            byKey.put(ArchiveContext.newId(), byKey.remove(key));
        } else if (state.isEmpty() && task.isPresent() && takesMore()) {
            Restoration restoration = new Restoration(archiveContext, catalog, task.get());
            archiveContext.threads().execute(restoration);
            byKey.put(key, restoration);
            return Optional.of(restoration.state());
        }
        return state;
    }

    /** A replay can write more than its WAL, and must not take the room of the databases. */
    synchronized void watchRoom() {
        List<Restoration> running = byKey.values().stream().filter(each -> each.endedNanos().isEmpty()).toList();
        if (!running.isEmpty() && archiveContext.spareBytes() < 0) {
            running.forEach(Restoration::stopForRoom);
        }
    }

    /** Erases the seeds of which no database has come. It blocks. */
    void sweep() {
        try {
            Path directory = archiveContext.logs().directory();
            List<Path> seeds = DurableFiles.listIfPresent(directory).stream()
                    .filter(entry -> entry.toString().endsWith(Seed.SUFFIX)).toList();
            Set<String> needed = rememberedIds();
            if (!seeds.isEmpty()) {
                archiveContext.node().require(Databases.class).list().forEach(entry -> needed.add(entry.definition().id()));
            }
            for (Path seed : seeds) {
                if (!needed.contains(seed.getFileName().toString().replace(Seed.SUFFIX, ""))) {
                    LOG.info("{} is left of a restore that has not finished, and is erased", seed);
                    archiveContext.engines().seed(seed, "", 0).erase();
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized Set<String> rememberedIds() {
        long nowNanos = archiveContext.node().clock().nanos();
        byKey.values().removeIf(each -> each.endedNanos().stream().anyMatch(ended -> nowNanos - ended > MEMORY.toNanos()));
        return byKey.values().stream().map(Restoration::id).collect(Collectors.toCollection(HashSet::new));
    }

    synchronized boolean takesMore() {
        return !archiveContext.threads().isShutdown() && byKey.size() < MAX_REMEMBERED
                && byKey.values().stream().filter(each -> each.endedNanos().isEmpty()).count() < MAX_RUNNING;
    }
}
