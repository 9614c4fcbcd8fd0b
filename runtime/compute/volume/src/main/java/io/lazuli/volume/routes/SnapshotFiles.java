package io.lazuli.volume.routes;

import io.lazuli.api.ApiException;
import io.lazuli.api.StreamedDownload;
import io.lazuli.api.volume.VolumeApi;
import io.lazuli.fabric.volume.Snapshot;
import io.lazuli.fabric.volume.SnapshotRoot;
import io.lazuli.fabric.volume.Volume;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.volume.snapshot.SnapshotDamagedException;
import io.lazuli.volume.snapshot.SnapshotReader;
import io.lazuli.volume.snapshot.TarImport;
import io.lazuli.volume.store.VolumePacks;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads and writes the contents of snapshots for requests. It blocks, and fails with an {@link ApiException}. Any thread. */
final class SnapshotFiles {

    private static final Logger LOG = LoggerFactory.getLogger(SnapshotFiles.class);
    /** Each transfer holds some packs in memory. */
    private static final int MAX_DOWNLOADS = 8;
    private static final int MAX_UPLOADS = 4;
    private static final int MAX_PADDING_BYTES = 1 << 20;

    private final VolumePacks packs;
    private final FormatLevel level;
    private final Path spoolDirectory;
    private final TransferPlaces downloads = new TransferPlaces(MAX_DOWNLOADS);
    private final TransferPlaces uploads = new TransferPlaces(MAX_UPLOADS);

    private interface Work<T> {

        T run() throws IOException;
    }

    SnapshotFiles(VolumePacks packs, FormatLevel level, Path spoolDirectory) {
        this.packs = packs;
        this.level = level;
        this.spoolDirectory = spoolDirectory;
    }

    /** A path as a person gives it, in the form of {@link SnapshotReader}. */
    static String normalize(String path) {
        List<String> names = Stream.of(path.split("/")).filter(name -> !name.isEmpty() && !name.equals(".")).toList();
        if (names.contains("..") || path.chars().anyMatch(character -> character < ' ')) {
            throw ApiException.invalid("a path in a volume has no '..', and has %XX for a control character");
        }
        return String.join("/", names);
    }

    VolumeApi.Listing list(Volume volume, long number, String path, String marker, int maxEntries) {
        SnapshotReader reader = reader(volume, number);
        SnapshotReader.Entry found = find(reader, number, path);
        List<SnapshotReader.Entry> page = found.type() != SnapshotReader.Type.DIRECTORY ? List.of(found)
                : explained(() -> reader.list(path, marker, maxEntries + 1));
        return new VolumeApi.Listing(path, VolumeReplies.word(found.type()),
                page.stream().limit(maxEntries).map(VolumeReplies::entry).toList(),
                page.size() > maxEntries ? page.get(maxEntries - 1).name() : null);
    }

    StreamedDownload download(Volume volume, long number, String path, boolean asTar) {
        SnapshotReader reader = reader(volume, number);
        SnapshotReader.Entry found = find(reader, number, path);
        String name = path.isEmpty() ? volume.fullName().replace('/', '-') + "-" + number : VolumeApi.decodeName(found.name());
        return asTar || found.type() != SnapshotReader.Type.FILE
                ? new StreamedDownload(name + ".tar", "application/x-tar", OptionalLong.empty(),
                        limited(volume, out -> reader.writeTar(path, out)))
                : new StreamedDownload(name, "application/octet-stream", OptionalLong.of(found.lengthBytes()),
                        limited(volume, out -> reader.copyFile(path, out)));
    }

    SnapshotRoot store(Volume volume, VolumeApi.Upload upload, String tag, InputStream tar, long maxBytes) {
        Optional<SnapshotRoot> base = upload.replace() ? Optional.empty() : volume.newest().map(Snapshot::root);
        return within(uploads, volume, () -> {
            SnapshotRoot root = TarImport.store(packs.of(volume.id(), tag), base, normalize(upload.path()), tar, maxBytes,
                    hasOwners(volume), level, spoolDirectory, volume.owner().project());
            // A client may still break off, as when the checksum of gzip is wrong.
            if (tar.readNBytes(MAX_PADDING_BYTES).length == MAX_PADDING_BYTES) {
                throw ApiException.invalid("the upload goes on after the end of its tar");
            }
            return root;
        });
    }

    /** As its newest sound snapshot says. So it is false also for an image on a node without subordinate ids. */
    private boolean hasOwners(Volume volume) throws IOException {
        for (Snapshot snapshot : volume.history().snapshots().reversed()) {
            try {
                if (snapshot.cause() != Snapshot.Cause.STRANDED) {
                    return new SnapshotReader(packs.of(volume.id()), snapshot.root()).hasOwners();
                }
            } catch (SnapshotDamagedException e) {
                LOG.debug("Snapshot {} of {} cannot tell whether it has owners", snapshot.number(), volume.fullName(), e);
            }
        }
        return false;
    }

    private SnapshotReader reader(Volume volume, long number) {
        SnapshotRoot root = VolumeRequests.snapshotOf(volume, number).root();
        return new SnapshotReader(packs.of(volume.id()), root);
    }

    private static SnapshotReader.Entry find(SnapshotReader reader, long number, String path) {
        return explained(() -> reader.find(path))
                .orElseThrow(() -> new ApiException(404, "PathNotFound", "snapshot " + number + " has no '" + path + "'"));
    }

    private StreamedDownload.Content limited(Volume volume, StreamedDownload.Content content) {
        return out -> within(downloads, volume, () -> {
            content.writeTo(out);
            return null;
        });
    }

    private static <T> T within(TransferPlaces places, Volume volume, Work<T> work) {
        places.take(volume.owner().project());
        try {
            return explained(work);
        } finally {
            places.release(volume.owner().project());
        }
    }

    private static <T> T explained(Work<T> work) {
        try {
            return work.run();
        } catch (IllegalArgumentException e) {
            throw ApiException.invalid(e.getMessage());
        } catch (SnapshotDamagedException e) {
            throw new ApiException(409, "SnapshotDamaged", "the snapshot is damaged: " + e.getMessage());
        } catch (IOException e) {
            throw new ApiException(503, "Unavailable", "the transfer has failed: " + e.getMessage());
        }
    }
}
