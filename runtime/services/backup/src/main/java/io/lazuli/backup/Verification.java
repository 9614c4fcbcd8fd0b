package io.lazuli.backup;

import io.lazuli.api.backup.BackupException;
import io.lazuli.api.backup.BackupException.Reason;
import io.lazuli.backup.VerifyResult.Damage;
import io.lazuli.backup.destination.Destination;
import io.lazuli.backup.pack.Catalog;
import io.lazuli.backup.pack.Catalog.Pack;
import io.lazuli.backup.pack.PackFiles;
import io.lazuli.backup.pack.PackIndex;
import io.lazuli.backup.work.Interrupts;
import io.lazuli.backup.work.Workers;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** One check of a destination: first the bytes of all packs, then what each generation names. Damaged packs are retired. */
final class Verification {

    private static final int PARALLEL_PACKS = 3;

    /**
     * @param problem empty if there is none
     * @param damaged pieces by their place in the index
     */
    private record Checked(Pack pack, long readBytes, String problem, BitSet damaged) {}

    private final RunContext context;
    private final Destination destination;
    private final BitSet damagedRows = new BitSet();
    private final Set<String> damagedPacks = new TreeSet<>();
    /** Both by the file's name. */
    private final Map<String, String> problems = new TreeMap<>();
    private final Map<String, Set<String>> affected = new TreeMap<>();
    private final DamageReport report = new DamageReport();
    private long readBytes;

    Verification(RunContext context) {
        this.context = context;
        this.destination = context.destination();
    }

    VerifyResult run() {
        Manifests.requireAny(destination);
        RunLock lock = new RunLock(context, RunLock.Purpose.VERIFY);
        try (lock) {
            // Manifests first: a backup that ends meanwhile has packs that an earlier catalog would lack.
            Manifests manifests = Manifests.read(destination);
            Catalog catalog = Catalog.load(destination);
            checkPacks(catalog);
            catalog.damagedIndexes().forEach((pack, problem) -> problems.put(PackFiles.indexFile(pack), problem));
            manifests.unreadable().forEach((id, problem) -> {
                problems.put(Manifests.fileOf(id), problem);
                affect(Manifests.fileOf(id), id);
                report.addUnreadable(id, manifests.isOfLaterVersion(id));
            });
            GenerationWalk walk = new GenerationWalk(
                    catalog, (piece, copies) -> copies.stream().anyMatch(copy -> !damagedRows.get(copy.row())));
            for (Manifests.Found found : manifests.readable()) {
                context.reporter().advance("generation " + found.id(), 0);
                walk.walk(found.manifest(), loss -> {
                    blame(catalog, loss.piece(), found.id());
                    report.add(found, loss);
                });
            }
            List<String> ids = new ArrayList<>(manifests.readable().stream().map(Manifests.Found::id).toList());
            ids.addAll(manifests.unreadable().keySet());
            boolean isNoted = retireDamagedPacks();
            return new VerifyResult(ids, readBytes, damages(), problems.isEmpty() ? "" : report.text(ids, isNoted));
        }
    }

    private void checkPacks(Catalog catalog) {
        context.reporter().begin(catalog.packs().stream().mapToLong(Pack::lengthBytes).sum());
        try (Workers readers = new Workers(PARALLEL_PACKS)) {
            Workers.InOrder<Checked> results = readers.inOrder(PARALLEL_PACKS, this::note);
            catalog.packs().forEach(pack -> results.add(() -> check(pack)));
            results.finish();
        }
    }

    private Checked check(Pack pack) {
        Optional<PackIndex> index = PackIndex.read(destination, pack.name());
        Optional<byte[]> archive;
        try {
            archive = destination.read(PackFiles.archiveFile(pack.name()), 0, pack.lengthBytes() + 1);
        } catch (BackupException e) {
            Interrupts.check();
            if (e.reason() != Reason.FAILED) {
                throw e;
            }
            return lost(pack, e.getMessage());
        }
        if (index.isEmpty() || archive.isEmpty()) {
            // No damage unless a generation needs it: a removal may just be deleting it, and no backup will rely on it.
            return lost(pack, "");
        }
        byte[] bytes = archive.get();
        context.reporter().advance("pack " + pack.name(), bytes.length);
        context.throttle().pay(bytes.length);
        BitSet damaged = new BitSet();
        for (int i = 0; i < pack.pieces(); i++) {
            damaged.set(i, !index.get().pieces().get(i).isIntactIn(bytes));
        }
        if (damaged.isEmpty() && PackIndex.crc32(bytes, bytes.length) == index.get().crc32()) {
            return new Checked(pack, bytes.length, "", damaged);
        }
        String problem = bytes.length == pack.lengthBytes() ? "has changed since it was written" : "has the wrong size";
        return new Checked(pack, bytes.length, problem, damaged);
    }

    private static Checked lost(Pack pack, String problem) {
        BitSet all = new BitSet();
        all.set(0, pack.pieces());
        return new Checked(pack, 0, problem, all);
    }

    private void note(Checked checked) {
        String pack = checked.pack().name();
        readBytes += checked.readBytes();
        checked.damaged().stream().forEach(piece -> damagedRows.set(checked.pack().firstRow() + piece));
        if (!checked.problem().isEmpty()) {
            problems.put(PackFiles.archiveFile(pack), checked.problem());
            damagedPacks.add(pack);
        }
    }

    private void blame(Catalog catalog, String piece, String generation) {
        List<Catalog.Copy> copies = catalog.copies(piece);
        if (copies.isEmpty()) {
            problems.putIfAbsent(Manifests.fileOf(generation), "needs data whose files are missing or unreadable");
            affect(Manifests.fileOf(generation), generation);
        }
        for (Catalog.Copy copy : copies) {
            problems.putIfAbsent(PackFiles.archiveFile(copy.pack().name()), "is missing");
            affect(PackFiles.archiveFile(copy.pack().name()), generation);
        }
    }

    private void affect(String file, String generation) {
        affected.computeIfAbsent(file, any -> new TreeSet<>()).add(generation);
    }

    private List<Damage> damages() {
        List<Damage> damages = new ArrayList<>();
        problems.forEach((file, problem) -> damages.add(new Damage(file,
                problem.startsWith(file + " ") ? problem.substring(file.length() + 1) : problem,
                List.copyOf(affected.getOrDefault(file, Set.of())))));
        return damages;
    }

    private boolean retireDamagedPacks() {
        return Interrupts.cleanUp(() -> damagedPacks.forEach(pack -> PackFiles.retire(destination, pack)));
    }
}
