package io.lazuli.api.cluster;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A listing of a node's data directory. The command line makes it, and the cloud interprets it, whose version may be newer.
 *
 * @param directory its path on the machine, for messages; empty if nothing was listed
 * @param formatLevel that its data have reached; 0 if it names none
 * @param entries all at its top, all of two levels below {@link #VOLUMES}, and some of each other directory at the top
 */
public record NodeDisk(String directory, int formatLevel, List<DiskEntry> entries) {

    public static final String VOLUMES = "volumes";
    public static final String MARKER = "marker.json";
    /** So many entries are listed of a directory other than {@link #VOLUMES}. */
    public static final int MAX_SAMPLED_ENTRIES = 100;

    private static final String TAKEOVERS = "host/takeovers";

    /**
     * @param path relative to the data directory, with slashes
     * @param kind one of the constants
     * @param text of a file named {@link #MARKER} that can be read; otherwise empty
     */
    public record DiskEntry(String path, String kind, String text) {

        public static final String FILE = "file";
        public static final String LINK = "link";
        public static final String DIRECTORY = "directory";
        public static final String EMPTY_DIRECTORY = "empty-directory";
        public static final String UNREADABLE = "unreadable";

        public DiskEntry {
            path = Objects.requireNonNullElse(path, "");
            kind = Objects.requireNonNullElse(kind, UNREADABLE);
            text = Objects.requireNonNullElse(text, "");
        }
    }

    /**
     * A directory that has, or may have, files of a volume.
     *
     * @param name the volume's id, unless the directory was set aside
     * @param path on the machine
     * @param marker its text; empty if it is missing or cannot be read
     */
    public record VolumeDirectory(String name, String path, String marker) {}

    public NodeDisk {
        directory = Objects.requireNonNullElse(directory, "");
        entries = entries == null ? List.of() : entries.stream().filter(Objects::nonNull).toList();
    }

    /** Whether a link leads to the volumes, so that the listing lacks them. */
    public boolean linksToVolumes() {
        return entries.stream().anyMatch(entry -> entry.path().equals(VOLUMES) && entry.kind().equals(DiskEntry.LINK));
    }

    /** The path on the machine of the files that wait for a new volume to take them over; empty if none do. */
    public Optional<String> takeovers() {
        return entries.stream().filter(entry -> entry.path().equals(TAKEOVERS) && hasFiles(entry)).findAny()
                .map(entry -> directory + "/" + TAKEOVERS);
    }

    /** It leaves out those without files, and those that the node has begun to delete. */
    public List<VolumeDirectory> volumeDirectories() {
        Map<String, DiskEntry> byPath =
                entries.stream().collect(Collectors.toMap(DiskEntry::path, entry -> entry, (first, second) -> first));
        return entries.stream().filter(entry -> entry.path().matches(VOLUMES + "(/[^/]+)?"))
                .filter(top -> !top.path().endsWith(".deleted") && !top.path().endsWith("/lost+found"))
                .filter(top -> top.kind().equals(DiskEntry.UNREADABLE) || hasFiles(byPath.get(top.path() + "/data")))
                .map(top -> new VolumeDirectory(top.path().substring(top.path().indexOf('/') + 1), directory + "/" + top.path(),
                        byPath.getOrDefault(top.path() + "/" + MARKER, top).text())).toList();
    }

    private static boolean hasFiles(DiskEntry data) {
        return data != null && !data.kind().equals(DiskEntry.EMPTY_DIRECTORY);
    }
}
