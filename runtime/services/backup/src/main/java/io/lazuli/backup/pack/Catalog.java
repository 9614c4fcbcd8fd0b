package io.lazuli.backup.pack;

import io.lazuli.backup.destination.Destination;
import io.lazuli.backup.work.Interrupts;
import io.lazuli.backup.work.Workers;
import io.lazuli.kernel.files.Sha256;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Where each piece is, from all indexes of a destination. It takes about 50 bytes a piece, and does not change. Any thread. */
public final class Catalog {

    private static final int PARALLEL_READS = 4;

    /**
     * @param firstRow the row of its first piece; the others follow in the order of its index
     * @param usable it has the length that its index names, and is not retired
     */
    public record Pack(int number, String name, int lengthBytes, int firstRow, int pieces, boolean usable) {}

    /**
     * A piece in one pack.
     *
     * @param row numbers all copies of all pieces from 0
     * @param checksum the first 64 bits of its SHA-256
     */
    public record Copy(int row, Pack pack, int offset, int lengthBytes, long checksum) {

        /** With its header and padding. */
        public int roomBytes() {
            return TarBuilder.memberBytes(lengthBytes);
        }
    }

    private final Destination destination;
    private final PackFiles files;
    private final List<Pack> packs = new ArrayList<>();
    private final Map<String, String> damagedIndexes = new TreeMap<>();
    private final PieceTable table = new PieceTable(3);

    private Catalog(Destination destination) {
        this.destination = destination;
        this.files = PackFiles.list(destination);
    }

    public static Catalog load(Destination destination) {
        Catalog catalog = new Catalog(destination);
        try (Workers readers = new Workers(PARALLEL_READS)) {
            Workers.InOrder<Runnable> indexes = readers.inOrder(PARALLEL_READS, Runnable::run);
            catalog.files.indexed().forEach(pack -> indexes.add(() -> catalog.fetch(pack)));
            indexes.finish();
        }
        return catalog;
    }

    /** Returns what the loading thread has to do with the index. */
    private Runnable fetch(String pack) {
        try {
            Optional<PackIndex> index = PackIndex.read(destination, pack);
            return () -> index.ifPresent(found -> add(pack, found));
        } catch (DamageException e) {
            return () -> damagedIndexes.put(pack, e.getMessage());
        }
    }

    private void add(String name, PackIndex index) {
        boolean usable = !files.retired().contains(name) && files.lengthBytes(name) == index.lengthBytes();
        Pack pack = new Pack(packs.size(), name, index.lengthBytes(), table.size(), index.pieces().size(), usable);
        packs.add(pack);
        for (PackIndex.Piece piece : index.pieces()) {
            table.add(piece.name(), pack.number(), (long) piece.offset() << 32 | piece.lengthBytes(),
                    Sha256.word(piece.sha256(), 0));
        }
    }

    public PackFiles files() {
        return files;
    }

    /** Those whose index can be read, by their numbers. */
    public List<Pack> packs() {
        return packs;
    }

    /** What is wrong, by the pack's name. */
    public Map<String, String> damagedIndexes() {
        return damagedIndexes;
    }

    /** In the order of their rows. */
    public List<Copy> copies(String piece) {
        return table.find(piece).stream().map(this::copy).toList();
    }

    /** All copies of the piece that this row is a copy of, in the order of their rows. */
    public List<Copy> copies(int row) {
        return table.namesakes(row).stream().map(this::copy).toList();
    }

    public Copy copy(int row) {
        long place = table.column(row, 1);
        return new Copy(row, packs.get((int) table.column(row, 0)), (int) (place >>> 32), (int) place, table.column(row, 2));
    }

    /**
     * The bytes of the first copy that has its checksum.
     *
     * @throws DamageException if none has
     */
    public byte[] read(String piece) {
        String problem = "no pack holds " + piece;
        for (Copy copy : copies(piece).stream().sorted(Comparator.comparing(found -> !found.pack().usable())).toList()) {
            Interrupts.check();
            String file = PackFiles.archiveFile(copy.pack().name());
            Optional<byte[]> bytes = destination.read(file, copy.offset(), copy.lengthBytes());
            if (bytes.isPresent() && Sha256.word(Sha256.of(bytes.get()), 0) == copy.checksum()) {
                return bytes.get();
            }
            problem = bytes.isEmpty() ? file + " is missing" : piece + " in " + file + " does not have its checksum";
        }
        throw new DamageException(problem);
    }
}
