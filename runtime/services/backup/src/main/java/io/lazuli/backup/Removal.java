package io.lazuli.backup;

import io.lazuli.backup.destination.Destination;
import io.lazuli.backup.pack.Catalog;
import io.lazuli.backup.pack.Catalog.Pack;
import io.lazuli.backup.pack.DamageException;
import io.lazuli.backup.pack.PackFiles;
import io.lazuli.backup.pack.PackIndex;
import io.lazuli.backup.pack.PackWriter;
import io.lazuli.backup.work.Workers;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** One removal of old generations, and of the data that no other needs. DESIGN.md says why a pause at any step is safe. */
final class Removal {

    /** For so long after the last sign of an interrupted backup, its packs are spared. */
    static final Duration MAX_UNFINISHED_AGE = Duration.ofDays(7);
    private static final int PARALLEL_CALLS = 8;

    /** Ends a removal early; what is left is for a later one. */
    private static final class Deferral extends RuntimeException {

        Deferral(String reason) {
            super(reason, null, false, false);
        }
    }

    private final RunContext context;
    private final Destination destination;
    private final int keep;
    private final List<String> removed = new ArrayList<>();
    private final Set<String> keptIds = new HashSet<>();
    private final BitSet needed = new BitSet();
    private long freedBytes;

    Removal(RunContext context, int keep) {
        this.context = context;
        this.destination = context.destination();
        this.keep = keep;
    }

    PruneResult run() {
        keptIds.addAll(Manifests.ids(destination));
        String deferred = "";
        try (RunLock lock = new RunLock(context, RunLock.Purpose.REMOVAL)) {
            remove(lock);
        } catch (Deferral deferral) {
            deferred = deferral.getMessage();
        }
        return new PruneResult(removed.reversed(), keptIds.size(), Math.max(0, freedBytes), deferred);
    }

    private void remove(RunLock lock) {
        defer(lock.others().holders().stream().filter(holder -> !holder.purpose().equals(RunLock.Purpose.BACKUP.word()))
                .toList());
        Manifests manifests = Manifests.read(destination);
        List<Unfinished> notes = Unfinished.list(destination);
        Catalog catalog = Catalog.load(destination);
        removeGenerations(manifests, notes, catalog);
        RunLock.Others others = lock.others();
        defer(others.holders());
        RemovalPlan plan =
                RemovalPlan.of(catalog, needed, sparedRuns(notes, catalog.files(), others.now()), context.tuning().packBytes());
        List<String> keepers = new ArrayList<>(plan.kept().stream().map(Pack::name).toList());
        List<String> usableKeepers = new ArrayList<>(keepers);
        plan.rewritten().stream().filter(Pack::usable).forEach(pack -> usableKeepers.add(pack.name()));
        // Dead packs go first: on a full disk they make the room for rewriting.
        drop(lock, catalog.files(), plan.dead(), usableKeepers);
        keepers.addAll(rewrite(lock.run(), catalog, plan));
        drop(lock, catalog.files(), plan.rewritten().stream().map(Pack::name).toList(), keepers);
    }

    /** Only a generation that is undamaged, and whose backup has ended, takes the place of an older one. */
    private void removeGenerations(Manifests manifests, List<Unfinished> notes, Catalog catalog) {
        keptIds.clear();
        keptIds.addAll(manifests.unreadable().keySet());
        List<String> doubts = new ArrayList<>(manifests.whyUnreadable().values());
        GenerationWalk walk = new GenerationWalk(catalog, (piece, copies) -> need(catalog, piece, copies));
        Map<String, Retention> retentions = new HashMap<>();
        // After a cloud's clock was ahead, the backup that has just been made is not the one with the latest date.
        Map<String, Manifests.Found> writtenLast = manifests.readable().stream().collect(Collectors.toMap(
                found -> found.manifest().series(), found -> found,
                (older, newer) -> older.written().isAfter(newer.written()) ? older : newer));
        for (Manifests.Found found : manifests.readable().reversed()) {
            Manifest manifest = found.manifest();
            context.reporter().advance("generation " + found.id(), 0);
            Retention retention = retentions.computeIfAbsent(manifest.series(), series -> new Retention(keep));
            Generation generation = withAllGaps(found, catalog);
            if (!retention.keeps(generation) && !found.equals(writtenLast.get(manifest.series()))) {
                destination.delete(Manifests.fileOf(found.id()));
                removed.add(found.id());
                continue;
            }
            keptIds.add(found.id());
            if (!walk.walk(manifest, loss -> { })) {
                doubts.add("backup " + found.id() + " is damaged");
            } else if (notes.stream().noneMatch(note -> note.run().equals(manifest.run()))) {
                retention.count(generation);
            }
        }
        if (!doubts.isEmpty()) {
            // What it needs is not known, and somebody may yet bring a lost file back.
            throw new Deferral(doubts.getFirst() + "; 'lazuli backup verify' says what to do");
        }
    }

    /** One whose list of volumes is damaged never counts, because its walk finds that damage too. */
    private static Generation withAllGaps(Manifests.Found found, Catalog catalog) {
        try {
            return StaleVolumes.withUnmarked(found, catalog);
        } catch (DamageException e) {
            return found.generation();
        }
    }

    private boolean need(Catalog catalog, String piece, List<Catalog.Copy> copies) {
        copies.forEach(copy -> needed.set(copy.row()));
        try {
            return copies.stream().anyMatch(copy -> copy.pack().usable()) || catalog.read(piece).length > 0;
        } catch (DamageException e) {
            return false;
        }
    }

    /** A backup that goes on relies on the packs of all earlier runs of its series, so these expire together. */
    private Set<String> sparedRuns(List<Unfinished> notes, PackFiles files, Instant now) {
        Instant oldest = now.minus(MAX_UNFINISHED_AGE);
        Set<String> recentRuns = files.archives().keySet().stream()
                .filter(pack -> files.archives().get(pack).modified().isAfter(oldest))
                .map(PackFiles::runOf).collect(Collectors.toSet());
        Set<String> recentSeries = notes.stream().filter(note -> note.begun().isAfter(oldest) || recentRuns.contains(note.run()))
                .map(Unfinished::series).collect(Collectors.toSet());
        Set<String> spared = new HashSet<>();
        for (Unfinished note : notes) {
            if (recentSeries.contains(note.series())) {
                spared.add(note.run());
            } else {
                note.delete(destination);
            }
        }
        return spared;
    }

    /** Returns the new packs. */
    private List<String> rewrite(String run, Catalog catalog, RemovalPlan plan) {
        context.reporter().begin(plan.rewritten().stream().mapToLong(Pack::lengthBytes).sum());
        try (PackWriter writer = new PackWriter(destination, run, 0, context.tuning().packBytes())) {
            for (Pack pack : plan.rewritten()) {
                copyLivePieces(catalog, pack, plan.live(), writer);
                context.reporter().advance("rewriting pack " + pack.name(), pack.lengthBytes());
            }
            writer.flush();
            freedBytes -= writer.writtenBytes();
            return writer.packs();
        }
    }

    private void copyLivePieces(Catalog catalog, Pack pack, BitSet live, PackWriter writer) {
        String file = PackFiles.archiveFile(pack.name());
        try {
            List<PackIndex.Piece> pieces = PackIndex.read(destination, pack.name())
                    .orElseThrow(() -> new Deferral("another removal has deleted " + file)).pieces();
            Optional<byte[]> archive = destination.read(file, 0, pack.lengthBytes());
            for (int i = 0; i < pieces.size(); i++) {
                PackIndex.Piece piece = pieces.get(i);
                if (live.get(pack.firstRow() + i) && writer.claim(piece.name())) {
                    writer.add(piece.name(), archive.flatMap(piece::cutFrom).orElseGet(() -> catalog.read(piece.name())));
                }
            }
        } catch (DamageException e) {
            PackFiles.retire(destination, pack.name());
            throw new Deferral(e.getMessage() + "; 'lazuli backup verify' says what to do");
        }
    }

    /** @param keepers the packs that hold the live pieces when these are gone */
    private void drop(RunLock lock, PackFiles files, Collection<String> packs, List<String> keepers) {
        if (packs.isEmpty()) {
            return;
        }
        // This look only saves a backup that has just begun from beginning again.
        defer(lock.others().holders());
        forEach(packs, pack -> PackFiles.retire(destination, pack));
        defer(lock.others().holders());
        if (!keptIds.containsAll(Manifests.ids(destination)) || !PackFiles.list(destination).areUsable(keepers)) {
            throw new Deferral("another run has changed the destination meanwhile");
        }
        forEach(packs, pack -> PackFiles.delete(destination, pack));
        freedBytes += packs.stream().mapToLong(files::lengthBytes).sum();
    }

    private static void forEach(Collection<String> packs, Consumer<String> step) {
        try (Workers workers = new Workers(PARALLEL_CALLS)) {
            packs.forEach(pack -> workers.run(() -> step.accept(pack)));
            workers.awaitAll();
        }
    }

    private static void defer(List<RunLock.Holder> holders) {
        if (!holders.isEmpty()) {
            throw new Deferral("another run (" + holders.getFirst().purpose() + ") is under way, or has died less than "
                    + RunLock.LEASE.toMinutes() + " minutes ago");
        }
    }
}
