package io.lazuli.kernel.files;

import io.lazuli.kernel.config.TextEncoding;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Where a node's data are. {@code lazuli up} keeps them beside the node's configuration file, wherever that is moved or
 * copied; a person may choose another disk.
 *
 * <p>Files that {@code up} wrote before it used {@link #HERE} name the place as an absolute path, which is wrong once
 * the directory is moved, and another cloud's once it is copied. Such a path is overruled if nothing is there, or if a
 * cloud of its own is there. What a person wrote is never overruled. To tell a chosen disk that is missing from one
 * that was never used, a node that keeps its data elsewhere leaves a note beside its configuration file ({@link
 * #remember}).
 */
public final class DataDirectory {

    /** Key whose value is the directory of the configuration file: {@code data-dir = ${lazuli.conf-dir}}. */
    public static final String HERE = "lazuli.conf-dir";

    /** In the directory that {@code lazuli recover} has written: the name that its cloud must have. */
    public static final String CLOUD_NAME_FILE = "cloud-name";
    /** Exists while a project of the node's cloud has its own network. */
    public static final String NETWORKS_FILE = "own-networks";

    /** The folder with the versions of Lazuli that {@code lazuli upgrade} has brought. */
    public static final String VERSIONS = "versions";

    /** How the files begin in which {@code up} named an absolute path. */
    private static final String WRITTEN_WITH_A_PATH =
            "# Written by 'lazuli up' when it added this node; never overwritten, so edit it freely.";
    private static final String NOTE = ".data-dir";

    private DataDirectory() {}

    /** Where the configuration file is, absolute. */
    public static Path homeOf(Path confFile) {
        return confFile.toAbsolutePath().normalize().getParent();
    }

    /**
     * @param configured {@code lazuli.node.data-dir}, not empty
     * @return an absolute path; nothing need be there yet
     * @throws MissingDiskException if data were or must have been at a place that does not exist
     */
    public static Path locate(Path confFile, String configured) throws IOException {
        Path home = homeOf(confFile);
        Path named = Path.of(configured).toAbsolutePath().normalize();
        boolean exists = Files.exists(named);
        if (named.equals(home) || exists && Files.exists(home) && Files.isSameFile(named, home)) {
            return home;
        }
        boolean used = wasUsed(confFile, named);
        if (!used && isWrittenByUp(confFile, home, named)) {
            if (exists && isCloudOfItsOwn(named) || !exists && Files.exists(home.resolve("node.id"))) {
                return home;
            }
            used = !exists;
        }
        if (used && !exists) {
            throw new MissingDiskException(confFile, named);
        }
        return named;
    }

    /**
     * Notes that the node has its data in {@code data}, if that is not beside the file; without a note where none can
     * be written.
     */
    public static void remember(Path confFile, Path data) {
        if (data.equals(homeOf(confFile)) || wasUsed(confFile, data)) {
            return;
        }
        try {
            DurableFiles.replace(note(confFile), data + "\n");
        } catch (IOException mayNotWriteHere) {
            // A configuration directory may be read-only; then a missing disk looks like a new one.
            return;
        }
    }

    /** Whether {@link #remember} was called for this place. */
    public static boolean wasUsed(Path confFile, Path data) {
        try {
            return Files.readString(note(confFile)).strip().equals(data.toString());
        } catch (IOException none) {
            return false;
        }
    }

    /** Whether {@link #remember} was called for any place but the file's own directory. */
    public static boolean keepsElsewhere(Path confFile) {
        return Files.exists(note(confFile));
    }

    /**
     * Whether a replica of the store was ever created in this data directory: then it may hold what was acknowledged.
     * One that was set aside as damaged or diverged counts, whatever is left of it.
     */
    public static boolean hasReplicas(Path data) throws IOException {
        Path store = data.resolve("store");
        if (!Files.isDirectory(store)) {
            return false;
        }
        try (DirectoryStream<Path> groups = Files.newDirectoryStream(store, "{group,damaged,diverged}-*")) {
            for (Path group : groups) {
                boolean setAside = !group.getFileName().toString().startsWith("group-");
                if (setAside || Files.exists(group.resolve("initial-peers")) || Files.exists(group.resolve("raft"))) {
                    return true;
                }
            }
            return false;
        }
    }

    private static boolean isWrittenByUp(Path confFile, Path home, Path named) throws IOException {
        if (!named.getFileName().equals(home.getFileName()) || !Files.exists(confFile)) {
            return false;
        }
        String text = TextEncoding.decode(Files.readAllBytes(confFile));
        String quoted = named.toString().replace("\\", "\\\\").replace("\"", "\\\"");
        return text.startsWith(WRITTEN_WITH_A_PATH) && text.contains("    data-dir = \"" + quoted + "\"\n");
    }

    /** {@code cloud.lock} tells a cloud's directory from a disk that a node's whole directory was copied to. */
    private static boolean isCloudOfItsOwn(Path nodeDirectory) {
        return Files.exists(nodeDirectory.resolve("node.conf")) && Files.exists(nodeDirectory.resolveSibling("cloud.lock"));
    }

    private static Path note(Path confFile) {
        return confFile.resolveSibling(confFile.getFileName() + NOTE);
    }

    /** The place that somebody chose for a node's data does not exist. */
    public static final class MissingDiskException extends IOException {

        MissingDiskException(Path confFile, Path named) {
            super("the data of this node are in " + named + " (lazuli.node.data-dir in " + confFile + "), which does not exist: "
                    + "mount that disk. If the data were moved, name their new place there "
                    + "(${" + HERE + "} is the directory of that file); "
                    + "if they are lost, create the directory, and the node begins empty");
        }
    }
}
