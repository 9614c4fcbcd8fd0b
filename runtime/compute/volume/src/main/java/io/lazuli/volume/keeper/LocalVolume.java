package io.lazuli.volume.keeper;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.lazuli.fabric.volume.Volume;
import io.lazuli.host.disk.DiskUsage;
import io.lazuli.kernel.DataDisk;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.files.DurableFiles;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.volume.snapshot.TrackedDirectory;
import io.lazuli.volume.snapshot.VolumeOwners;
import io.lazuli.volume.store.VolumeCounting;
import java.io.CharConversionException;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A node's directory of one volume. Methods block. Only {@link #prepareForWrites} is for other threads than the keeper's. */
final class LocalVolume {

    /** A directory gets this suffix first, so that a crash leaves no half of it under its name. */
    private static final String DELETED_SUFFIX = ".deleted";
    /** The name of a volume begins with that of its instance. */
    private static final Pattern NAME = Pattern.compile("([^/]+/[^/]+/\\d{1,9})/[^/]+");

    private static final Logger LOG = LoggerFactory.getLogger(LocalVolume.class);
    static final ObjectMapper JSON = new ObjectMapper();

    private final Path top;
    private final FormatLevel level;
    private final String process;
    private final VolumeOwners owners;
    private final Object seeding = new Object();
    /** Null while it is closed. */
    private TrackedDirectory tracked;

    /** For a caller that takes and restores no snapshots. */
    LocalVolume(Path top) {
        this(top, new FormatLevel(), "");
    }

    /** @param process see {@link NodeLife} */
    LocalVolume(Path top, FormatLevel level, String process) {
        this.process = process;
        this.top = top;
        this.level = level;
        this.owners = new VolumeOwners(idsFile());
    }

    /** The volumes in a node's directory of volumes. That may be a file system of its own, with other entries. */
    static List<Path> allIn(Path directory) throws IOException {
        return !Files.isDirectory(directory) ? List.of() : DurableFiles.list(directory).stream()
                .filter(top -> Files.exists(new LocalVolume(top).data()) && !top.toString().endsWith(DELETED_SUFFIX)).toList();
    }

    /** The data directories in a node's directory of volumes, with the instances that their markers name. */
    static Map<Path, InstanceKey> instancesIn(Path directory) {
        Map<Path, InstanceKey> instances = new HashMap<>();
        try {
            for (LocalVolume local : allIn(directory).stream().map(LocalVolume::new).toList()) {
                local.marker().map(Marker::name).map(NAME::matcher).filter(Matcher::matches)
                        .ifPresent(name -> instances.put(local.data(), InstanceKey.parse(name.group(1))));
            }
        } catch (IOException e) {
            LOG.warn("Some volumes in {} are measured only when their records are known: {}", directory, e.toString());
        }
        return instances;
    }

    Path data() {
        return top.resolve("data");
    }

    Path idsFile() {
        return top.resolve("ids");
    }

    VolumeOwners owners() {
        return owners;
    }

    boolean exists() {
        return Files.exists(top);
    }

    /** It is read each time, because a disk can go away under a running node. */
    synchronized Optional<Marker> marker() throws IOException {
        try {
            return Optional.ofNullable(JSON.readValue(Files.readAllBytes(markerFile()), Marker.class))
                    .filter(found -> found.token() != null && found.state() != null && found.reference() != null);
        } catch (NoSuchFileException | JsonProcessingException | CharConversionException e) {
            LOG.debug("{} has no marker that can be read", top, e);
            return Optional.empty();
        }
    }

    Marker.State state() throws IOException {
        return requireMarker().state();
    }

    synchronized DirectoryStatus statusFor(Volume volume, String node) throws IOException {
        Optional<Marker> marker = marker();
        DirectoryStatus status = DirectoryStatus.of(volume, node, marker, content());
        if (status.kind() == DirectoryStatus.Kind.OWN && volume.newest().isPresent() && isLeftUnsynced(marker)) {
            return new DirectoryStatus(DirectoryStatus.Kind.UNSYNCED, "");
        }
        return status.kind() != DirectoryStatus.Kind.OWN ? status
                : owners.problem().map(reason -> new DirectoryStatus(DirectoryStatus.Kind.LOST, reason)).orElse(status);
    }

    private boolean isLeftUnsynced(Optional<Marker> marker) {
        return marker.filter(found -> found.isUnsynced() && !found.unsyncedBy().equals(process)).isPresent();
    }

    private DirectoryStatus.Content content() throws IOException {
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(data())) {
            return entries.iterator().hasNext() ? DirectoryStatus.Content.FILES : DirectoryStatus.Content.EMPTY;
        } catch (NoSuchFileException | NotDirectoryException e) {
            return DirectoryStatus.Content.MISSING;
        } catch (AccessDeniedException closedByItsProgram) {
            return DirectoryStatus.Content.FILES;
        }
    }

    /** Makes the directory if it is absent. */
    synchronized void mark(Marker marker) throws IOException {
        DurableFiles.createPrivateDirectory(top.getParent());
        DurableFiles.createDirectories(top);
        DurableFiles.replace(markerFile(), JSON.writeValueAsString(marker));
        DurableFiles.createDirectories(data());
        if (marker.state() == Marker.State.SPARE) {
            requireSnapshotOfAttributes();
        }
    }

    /**
     * A directory that became clean below {@link FormatLevel#ATTRIBUTES} may have attributes that its snapshot lacks. So it
     * becomes dirty once at that level. An empty file notes that, and its loss only costs another capture.
     */
    synchronized void requireSnapshotOfAttributes() throws IOException {
        Path note = top.resolve("keeps-attributes");
        if (level.hasReached(FormatLevel.ATTRIBUTES) && !Files.exists(note)) {
            changeMarker(marker -> marker.state() == Marker.State.CLEAN ? marker.dirty() : marker);
            Files.createFile(note);
        }
    }

    synchronized void changeMarker(UnaryOperator<Marker> change) throws IOException {
        Marker before = requireMarker();
        Marker after = change.apply(before);
        if (!after.equals(before)) {
            DurableFiles.replace(markerFile(), JSON.writeValueAsString(after));
        }
    }

    /** Readies a directory for a program. */
    interface Preparation {

        /** @param empty whether the volume is new, and needs its first files */
        void run(Path directory, boolean empty) throws IOException;
    }

    /** Runs the preparation, one at a time, and notes durably that writes may follow. */
    void prepareForWrites(Volume volume, boolean isImage, boolean isDurable, Preparation preparation) throws IOException {
        synchronized (seeding) {
            DirectoryStatus status = statusFor(volume, volume.home().node());
            if (status.kind() != DirectoryStatus.Kind.OWN) {
                throw new IOException("volume " + volume.fullName() + " is lost: " + status.reason());
            }
            if (isImage) {
                owners.allowImageIds();
            }
            if (state() == Marker.State.UNSEEDED) {
                TrackedDirectory.deleteTree(data());
                preparation.run(Files.createDirectory(data()), true);
                TrackedDirectory.sync(top);
            }
            changeMarker(marker -> isDurable || marker.isUnsynced() ? marker.dirty().unsynced(process) : marker.dirty());
            preparation.run(data(), false);
        }
    }

    /** It is opened anew after its deployment has moved to another project. */
    TrackedDirectory tracked(Volume volume) throws IOException {
        String project = volume.owner().project();
        if (tracked == null || !tracked.project().equals(project)) {
            close();
            if (isLeftUnsynced(marker())) {
                TrackedDirectory.distrustContents(top.resolve("state"));
            }
            tracked = TrackedDirectory.open(data(), Files.createDirectories(top.resolve("state")), owners, project);
        }
        if (level.hasReached(FormatLevel.ATTRIBUTES)) {
            tracked.keepAttributes();
        }
        return tracked;
    }

    /** What counts for the volume's size. */
    long usedBytes(Volume volume, DiskUsage usage) throws IOException {
        return VolumeCounting.usedBytes(volume, usage, DataDisk.of(top).totalBytes());
    }

    /** See {@link TrackedDirectory#giveWay}. */
    void giveWay() throws IOException {
        if (tracked != null) {
            tracked.giveWay();
        }
    }

    /** Frees the memory and the watches of its index. */
    void close() {
        if (tracked != null) {
            tracked.close();
            tracked = null;
        }
    }

    /** The node then warns of it as of any directory without a record. */
    void setAside(UUID unique) throws IOException {
        close();
        Files.move(top, top.resolveSibling("stranded-" + unique), StandardCopyOption.ATOMIC_MOVE);
        DurableFiles.sync(top.getParent());
    }

    void delete() throws IOException {
        close();
        Path waste = top.resolveSibling(top.getFileName() + DELETED_SUFFIX);
        TrackedDirectory.deleteTree(waste);
        if (exists() && !owners.isWithinReach()) {
            setAside(UUID.randomUUID());
        } else if (exists()) {
            Files.move(top, waste, StandardCopyOption.ATOMIC_MOVE);
            DurableFiles.sync(top.getParent());
            TrackedDirectory.deleteTree(waste);
            DurableFiles.sync(top.getParent());
        }
    }

    private Marker requireMarker() throws IOException {
        return marker().orElseThrow(() -> new IOException("the marker of its directory is missing or damaged"));
    }

    private Path markerFile() {
        return top.resolve("marker.json");
    }
}
