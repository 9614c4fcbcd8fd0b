package io.lazuli.storage.chunk.local;

import io.lazuli.kernel.config.FileDescriptors;
import io.lazuli.kernel.files.DurableFiles;
import io.lazuli.storage.chunk.ChunkId;
import io.lazuli.storage.chunk.Slices;
import io.lazuli.storage.model.ChunkRun;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Brings index and extents together when a node starts. What the index names but no file holds is lost and wanted again; what lies in the
 * extents behind the index's places is entered, with its checksums verified, because a crash may have left records whose bytes never came to
 * the disk: a torn end is cut off, something torn before good records is entered as damaged, since it may have been acknowledged. An index
 * that is lost or cannot be read is made anew from the headers in all extents, and the bytes at their ends, where a write may have been under
 * way; of two records with the same id a whole one counts, the later if both are.
 *
 * <p>What an entry or a receipt names was synced. It is never taken for a torn end, and never cut off.
 */
final class Recovery {

    private static final Logger LOG = LoggerFactory.getLogger(Recovery.class);

    /** An extent with less than this part of it free is not appended to again. */
    private static final int LEAST_ROOM_SHARE = 8;

    private final Extents extents;
    private final ByteBuffer chunk = ByteBuffer.allocateDirect(ChunkRun.CHUNK_BYTES);
    private ChunkIndex index;
    private long wantedBefore;
    /** By number of extent: up to here it is known to have been synced. */
    private final Map<Integer, Long> syncedBytes = new HashMap<>();
    private final SortedSet<Integer> damagedExtents = new TreeSet<>();
    private final List<Extent> toContinue = new ArrayList<>();

    private Recovery(Extents extents) {
        this.extents = extents;
    }

    /**
     * @param toContinue extents that have room, open for appending, at most one for each lane
     * @param damagedExtents the numbers of those in which chunks were found damaged or lost
     * @param indexDamage why the index had to be made anew
     */
    record Recovered(
            ChunkIndex index, List<Extent> toContinue, long lostChunks, SortedSet<Integer> damagedExtents, Optional<String> indexDamage) {}

    static Recovered run(Path indexDirectory, Extents extents, LocalSettings settings) throws IOException {
        Recovery recovery = new Recovery(extents);
        Optional<String> damage = recovery.openIndex(indexDirectory, settings);
        if (damage.isPresent()) {
            recovery = new Recovery(extents);
            recovery.rebuildIndex(indexDirectory, settings);
        }
        long lostChunks = Math.max(0, recovery.index.wanted() - recovery.wantedBefore);
        return new Recovered(recovery.index, recovery.toContinue, lostChunks, recovery.damagedExtents, damage);
    }

    /** @return what is wrong with the index, which is closed then */
    private Optional<String> openIndex(Path directory, LocalSettings settings) throws IOException {
        boolean existed = Files.isDirectory(directory);
        Files.createDirectories(directory);
        // RocksDB would take the directory for a new one.
        if (existed && extents.last() != null && Files.notExists(directory.resolve("CURRENT"))) {
            LOG.warn("the chunk index in {} is lost: making it anew from {} extents", directory, extents.list().size());
            return Optional.of("CURRENT is missing");
        }
        IndexDatabase rows = null;
        try {
            rows = new IndexDatabase(directory, settings);
            rows.verify();
            index = new ChunkIndex(rows);
            SortedMap<Integer, Long> places = index.places();
            places.keySet().forEach(extents::reserve);
            syncedBytes.putAll(places);
            wantedBefore = index.load((id, entry) -> keep(entry));
            index.receipts().values().forEach(this::noteSynced);
            if (!existed && extents.last() != null) {
                LOG.warn("there is no chunk index in {}: making one from {} extents", directory, extents.list().size());
            }
            replay(places, places.isEmpty(), settings);
            index.receipts().forEach(this::enterUnfound);
            if (!existed) {
                index.flush(true);
            }
            return Optional.empty();
        } catch (IllegalStateException | RocksDBException e) {
            if (rows != null) {
                rows.close();
            }
            if (FileDescriptors.isShortage(e)) {
                throw new IOException(FileDescriptors.SHORTAGE + " to open " + directory + "; " + FileDescriptors.REMEDY, e);
            }
            if (lacksRoom(e)) {
                throw new IOException("the disk is too full to open the index in " + directory, e);
            }
            LOG.warn("the chunk index in {} cannot be read: making it anew from {} extents", directory, extents.list().size(), e);
            return Optional.of(String.valueOf((e.getCause() == null ? e : e.getCause()).getMessage()));
        } catch (RuntimeException e) {
            if (rows != null) {
                rows.close();
            }
            throw e;
        }
    }

    private void rebuildIndex(Path directory, LocalSettings settings) throws IOException {
        extents.list().forEach(Extent::written);
        DurableFiles.deleteTree(directory);
        Files.createDirectories(directory);
        try {
            index = new ChunkIndex(new IndexDatabase(directory, settings));
        } catch (RocksDBException e) {
            throw new IOException("cannot make an index in " + directory, e);
        }
        try {
            replay(Collections.emptySortedMap(), true, settings);
            index.flush(true);
        } catch (RuntimeException e) {
            index.close();
            throw new IOException("cannot make an index in " + directory, e);
        }
    }

    /** Then the index may be whole, and there would be no room for a new one. */
    private static boolean lacksRoom(Exception failure) {
        RocksDBException cause = failure instanceof RocksDBException direct ? direct
                : failure.getCause() instanceof RocksDBException inner ? inner : null;
        return cause != null && cause.getStatus() != null && cause.getStatus().getSubCode() == Status.SubCode.NoSpace;
    }

    private boolean keep(IndexEntry entry) {
        noteSynced(entry);
        boolean inFile = isInFile(entry);
        if (!inFile || entry.damaged()) {
            damagedExtents.add(entry.extent());
        }
        return inFile;
    }

    private void noteSynced(IndexEntry entry) {
        extents.reserve(entry.extent());
        syncedBytes.merge(entry.extent(), entry.offset() + entry.recordBytes(), Math::max);
    }

    private boolean isInFile(IndexEntry entry) {
        Extent extent = extents.get(entry.extent());
        return extent != null && entry.offset() + entry.recordBytes() <= extent.sizeBytes();
    }

    /** A record with a receipt that the replay has not entered is damaged or gone. Its slices that are sound stay readable. */
    private void enterUnfound(ChunkId id, IndexEntry receipt) {
        damagedExtents.add(receipt.extent());
        if (index.get(id) == null && isInFile(receipt)) {
            index.put(List.of(new ChunkIndex.Put(id, receipt.asDamaged(), null)), null);
        } else {
            index.dropReceipt(id);
        }
    }

    /** @param anew whether the index was lost, so that only what a crash may have torn is verified */
    private void replay(SortedMap<Integer, Long> places, boolean anew, LocalSettings settings) {
        List<Extent> all = extents.list();
        for (int i = all.size() - 1; i >= 0 && toContinue.size() < settings.writeLanes(); i--) {
            boolean hasRoom = all.get(i).sizeBytes() <= settings.extentBytes() - settings.extentBytes() / LEAST_ROOM_SHARE;
            if (hasRoom && syncedBytes.getOrDefault(all.get(i).number, 0L) <= all.get(i).sizeBytes()) {
                toContinue.add(all.get(i));
            }
        }
        for (Extent extent : all) {
            long from = places.getOrDefault(extent.number, 0L);
            long lostBytes = syncedBytes.getOrDefault(extent.number, 0L) - extent.sizeBytes();
            try {
                if (lostBytes > 0 && from != ChunkIndex.Place.TRUNCATED) {
                    // What followed a header that lost its bytes would be taken for these.
                    LOG.error("{} has lost its end, {} bytes; nothing is appended to it any more", extent.path, lostBytes);
                }
                if (from < extent.sizeBytes()) {
                    replay(extent, from, anew ? extent.sizeBytes() - WriteLane.MAX_UNSYNCED_BYTES : from);
                }
                if (toContinue.contains(extent)) {
                    extent.opened();
                }
            } catch (IOException e) {
                if (FileDescriptors.isShortage(e)) {
                    throw new IllegalStateException("cannot open " + extent.path, e);
                }
                LOG.error("{} cannot be read", extent.path, e);
                extent.unread();
                toContinue.remove(extent);
            }
        }
    }

    /** @param verifyFrom behind this all records are verified */
    private void replay(Extent extent, long from, long verifyFrom) throws IOException {
        try (FileChannel channel = FileChannel.open(extent.path, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            // A process that was killed has written more than it synced; whoever holds a chunk answers for it.
            channel.force(false);
            ExtentScan scan = new ExtentScan(channel, extent.salt, from);
            long goodEnd = from;
            ExtentScan.Found found;
            // A damaged record is entered only once something good follows.
            List<ExtentScan.Found> torn = new ArrayList<>();
            while ((found = scan.next()) != null) {
                // A later copy that is torn must not take the place of a good one.
                boolean verify = found.offset() >= verifyFrom || index.get(found.header().id()) != null;
                if (verify && !whole(channel, found)) {
                    torn.add(found);
                    continue;
                }
                for (ExtentScan.Found damaged : torn) {
                    enter(extent, damaged, true);
                }
                torn.clear();
                enter(extent, found, false);
                goodEnd = found.offset() + RecordFormat.recordBytes(found.header().lengthBytes());
            }
            if (goodEnd < syncedBytes.getOrDefault(extent.number, 0L)) {
                toContinue.remove(extent);
            } else if (toContinue.contains(extent)) {
                if (goodEnd < channel.size()) {
                    LOG.info("{}: a torn end of {} bytes is cut off", extent.path, channel.size() - goodEnd);
                    channel.truncate(goodEnd);
                    channel.force(true);
                }
                extent.size(goodEnd);
            }
        }
    }

    private boolean whole(FileChannel channel, ExtentScan.Found found) {
        chunk.clear().limit(found.header().lengthBytes());
        try {
            Extent.read(channel, chunk, found.offset() + found.header().bytes());
        } catch (IOException e) {
            LOG.warn("chunk {} cannot be read", found.header().id(), e);
            return false;
        }
        return Slices.match(chunk.flip(), found.header().checksums(), 0);
    }

    private void enter(Extent extent, ExtentScan.Found found, boolean damaged) {
        if (damaged && index.get(found.header().id()) != null) {
            return;
        }
        if (damaged) {
            damagedExtents.add(extent.number);
        }
        IndexEntry entry = IndexEntry.of(found.header(), extent.number, found.offset(), damaged);
        long end = found.offset() + entry.recordBytes();
        index.put(List.of(new ChunkIndex.Put(found.header().id(), entry, null)), new ChunkIndex.Place(extent.number, end));
    }
}
