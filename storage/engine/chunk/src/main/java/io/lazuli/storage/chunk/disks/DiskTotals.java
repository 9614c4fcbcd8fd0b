package io.lazuli.storage.chunk.disks;

import io.lazuli.storage.chunk.BucketDigest;
import io.lazuli.storage.chunk.DropReport;
import io.lazuli.storage.chunk.LocalStatus;
import io.lazuli.storage.chunk.ScrubReport;
import io.lazuli.storage.chunk.SlotDigest;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToLongFunction;

/** Adds the numbers of a node's disks up. */
final class DiskTotals {

    private DiskTotals() {}

    /** A file system with several of the disks counts once. A pass of the scrubber has ended when it has on all disks. */
    static LocalStatus status(List<OpenDisk> disks, String notWritable, long repairedElsewhere) {
        List<LocalStatus> all = disks.stream().map(OpenDisk::status).toList();
        Map<Integer, Long> chunksByGroup = new HashMap<>();
        all.forEach(one -> one.chunksByGroup().forEach((group, chunks) -> chunksByGroup.merge(group, chunks, Long::sum)));
        Map<String, Long> freeBytes = new HashMap<>();
        disks.stream().filter(disk -> !disk.isEmptying())
                .forEach(disk -> freeBytes.put(disk.diskStatus().fileSystem(), disk.status().freeBytes()));
        List<ScrubReport> scrubs = all.stream().map(LocalStatus::scrub).toList();
        ScrubReport scrub = new ScrubReport(
                scrubs.stream().mapToLong(ScrubReport::passBeganMillis).min().orElse(0), sum(scrubs, ScrubReport::passChunks),
                scrubs.stream().mapToLong(ScrubReport::lastPassEndedMillis).min().orElse(0),
                sum(scrubs, ScrubReport::verifiedChunks), sum(scrubs, ScrubReport::verifiedBytes),
                sum(scrubs, ScrubReport::damagedFound), sum(scrubs, ScrubReport::lostFound),
                sum(scrubs, ScrubReport::repaired) + repairedElsewhere, sum(scrubs, ScrubReport::damagedNow));
        return new LocalStatus(notWritable, sum(all, LocalStatus::chunkBytes), chunksByGroup,
                (int) sum(all, LocalStatus::extents), sum(all, LocalStatus::extentBytes),
                sum(freeBytes.values(), Long::longValue), sum(all, LocalStatus::appends), sum(all, LocalStatus::forces), scrub);
    }

    static DropReport dropped(int group, List<DropReport> reports) {
        return new DropReport(group, sum(reports, DropReport::oldChunks), sum(reports, DropReport::droppedChunks),
                sum(reports, DropReport::droppedBytes));
    }

    static Map<Integer, SlotDigest> slotDigests(List<OpenDisk> disks) {
        Map<Integer, SlotDigest> digests = new HashMap<>();
        for (OpenDisk disk : disks) {
            disk.chunks().slotDigests().forEach((slot, digest) -> digests.merge(slot, digest, SlotDigest::plus));
        }
        return digests;
    }

    static List<BucketDigest> bucketDigests(List<OpenDisk> disks, int group) {
        Map<Long, BucketDigest> digests = new TreeMap<>();
        for (OpenDisk disk : disks) {
            disk.chunks().digests(group).forEach(digest -> digests.merge(digest.fromMillis(), digest,
                    (a, b) -> new BucketDigest(a.fromMillis(), a.chunks() + b.chunks(), a.hash() ^ b.hash())));
        }
        return List.copyOf(digests.values());
    }

    private static <T> long sum(Collection<T> items, ToLongFunction<T> number) {
        return items.stream().mapToLong(number).sum();
    }
}
