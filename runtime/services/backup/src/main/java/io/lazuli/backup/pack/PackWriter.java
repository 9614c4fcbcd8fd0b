package io.lazuli.backup.pack;

import io.lazuli.backup.destination.Destination;
import io.lazuli.backup.work.Interrupts;
import io.lazuli.backup.work.Workers;
import io.lazuli.kernel.files.Sha256;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.locks.ReentrantLock;

/** Gathers pieces in packs and writes these in the background. One pack fills while two are written. Any thread. */
public final class PackWriter implements AutoCloseable {

    private static final int PARALLEL_WRITES = 2;

    private final Destination destination;
    private final String run;
    private final int firstNumber;
    private final int packBytes;
    private final Workers writers = new Workers(PARALLEL_WRITES);
    private final ReentrantLock lock = new ReentrantLock();
    private final PieceTable claimed = new PieceTable(0);
    private final List<String> packs = new ArrayList<>();
    private final List<PackIndex.Piece> pieces = new ArrayList<>();
    private TarBuilder archive;
    private long writtenBytes;

    /**
     * @param run 16 hex digits
     * @param firstNumber above the numbers of the run's earlier packs
     * @param packBytes a pack ends with the piece that brings it to this size
     */
    public PackWriter(Destination destination, String run, int firstNumber, int packBytes) {
        this.destination = destination;
        this.run = run;
        this.firstNumber = firstNumber;
        this.packBytes = packBytes;
        this.archive = new TarBuilder(packBytes);
    }

    /** True for the first caller with this name, who must then {@link #add} the piece. */
    public boolean claim(String piece) {
        synchronized (claimed) {
            boolean isFirst = claimed.find(piece).isEmpty();
            if (isFirst) {
                claimed.add(piece);
            }
            return isFirst;
        }
    }

    /** Waits while the destination is behind. */
    public void add(String piece, byte[] bytes) {
        String sha256 = Sha256.of(bytes);
        locked(() -> {
            pieces.add(new PackIndex.Piece(piece, archive.add(piece, bytes), bytes.length, sha256));
            if (archive.lengthBytes() >= packBytes) {
                send();
            }
        });
    }

    /** Returns when all that was added is durable. */
    public void flush() {
        locked(this::send);
        writers.awaitAll();
    }

    /** Those that were begun to be written. Not while pieces are added. */
    public List<String> packs() {
        return List.copyOf(packs);
    }

    /** The length of {@link #packs()}. */
    public long writtenBytes() {
        return writtenBytes;
    }

    @Override
    public void close() {
        writers.close();
    }

    private void send() {
        if (pieces.isEmpty()) {
            return;
        }
        String pack = String.format(Locale.ROOT, "%s-%06d", run, firstNumber + packs.size());
        TarBuilder full = archive;
        List<PackIndex.Piece> held = List.copyOf(pieces);
        writers.run(() -> {
            destination.write(PackFiles.archiveFile(pack), full.bytes(), full.lengthBytes());
            long crc32 = PackIndex.crc32(full.bytes(), full.lengthBytes());
            new PackIndex(PackIndex.VERSION, full.lengthBytes(), crc32, held).write(destination, pack);
        });
        packs.add(pack);
        writtenBytes += full.lengthBytes();
        pieces.clear();
        archive = new TarBuilder(packBytes);
    }

    private void locked(Runnable step) {
        try {
            lock.lockInterruptibly();
        } catch (InterruptedException e) {
            throw Interrupts.failure();
        }
        try {
            writers.check();
            step.run();
        } finally {
            lock.unlock();
        }
    }
}
