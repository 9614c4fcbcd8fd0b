package io.lazuli.cli.install;

import io.lazuli.api.ApiJson;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.kernel.files.DurableFiles;
import io.lazuli.kernel.files.MasterKeyFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What lets {@code init}, {@code join} and {@code leave} go on after any failure. One command has it at a time. The node's files
 * are made here and then renamed, so root writes through no link that the node could have made.
 *
 * <pre>
 * state.json  the {@link SetupState}
 * keys.json   the key pair of a join, or the CAs of an init, until the command has succeeded
 * staged/     the node's files that are not in their places yet
 * replaced/   what had those places, such as the files of the Debian package
 * </pre>
 */
final class SetupDirectory implements AutoCloseable {

    private static final String STATE = "state.json";
    private static final String KEYS = "keys.json";
    /** Without the last one the node cannot start. */
    private static final List<String> ENTRIES =
            List.of(NodeLayout.CLOUD, NodeLayout.ENVIRONMENT, NodeLayout.JVM_OPTIONS, NodeLayout.CONF);
    /** Files of the Debian package that nothing takes the place of. */
    private static final List<String> UNUSED = List.of("tls.conf", MasterKeyFile.NAME);

    private final NodeLayout layout;
    private final Path staged;
    private final Path replaced;
    private final FileChannel lock;

    SetupDirectory(NodeLayout layout) throws IOException {
        this.layout = layout;
        this.staged = layout.setup().resolve("staged");
        this.replaced = layout.setup().resolve("replaced");
        DurableFiles.createPrivateDirectory(layout.home());
        DurableFiles.createPrivateDirectory(layout.setup());
        if (!Files.getOwner(layout.setup(), LinkOption.NOFOLLOW_LINKS).equals(Files.getOwner(layout.home()))) {
            throw new CliException(layout.setup() + " and " + layout.home() + " belong to different users");
        }
        this.lock = FileChannel.open(layout.setup().resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        if (lock.tryLock() == null) {
            lock.close();
            throw new CliException("another init, join or leave is running on this machine");
        }
    }

    Optional<SetupState> state() throws IOException {
        return read(STATE, SetupState.class);
    }

    SetupState save(SetupState state) throws IOException {
        write(STATE, state);
        return state;
    }

    <K> Optional<K> keys(Class<K> type) throws IOException {
        return read(KEYS, type);
    }

    void saveKeys(Record keys) throws IOException {
        write(KEYS, keys);
    }

    void complete(SetupState state) throws IOException {
        save(state.in(SetupState.Phase.COMPLETE));
        deleteKeys();
    }

    void deleteKeys() throws IOException {
        Files.deleteIfExists(layout.setup().resolve(KEYS));
    }

    /** @param files their texts, by their paths below the node's home */
    SetupState stage(SetupState state, Map<String, String> files) throws IOException {
        DurableFiles.deleteTree(staged);
        DurableFiles.createPrivateDirectory(staged.resolve(NodeLayout.CLOUD));
        for (Map.Entry<String, String> file : files.entrySet()) {
            boolean open = file.getKey().equals(NodeLayout.CONF) || file.getKey().equals(NodeLayout.JVM_OPTIONS);
            replace(staged.resolve(file.getKey()), file.getValue(), open ? "rw-r--r--" : "rw-------");
        }
        return save(state);
    }

    /** Whether the staged files are all in their places. Until then any node or data at those places are somebody else's. */
    boolean isActive() {
        return !exists(staged.resolve(NodeLayout.CONF));
    }

    void activate() throws IOException {
        DurableFiles.createDirectories(replaced);
        if (layout.system() && exists(staged.resolve(NodeLayout.CLOUD))) {
            Programs.run("chown", "-R", NodeLayout.USER + ":", staged.resolve(NodeLayout.CLOUD));
            Programs.run("sync", "-f", staged);
        }
        for (String name : Stream.concat(ENTRIES.reversed().stream(), UNUSED.stream()).toList()) {
            if (UNUSED.contains(name) || exists(staged.resolve(name))) {
                move(layout.home().resolve(name), replaced.resolve(name));
            }
        }
        for (String name : ENTRIES) {
            move(staged.resolve(name), layout.home().resolve(name));
        }
    }

    /** Deletes the node's files and data. The system's tools follow no link, even one that appears meanwhile. */
    void deleteNode() throws IOException {
        for (String name : ENTRIES.reversed()) {
            if (!exists(staged.resolve(name))) {
                Programs.run("rm", "-rf", layout.home().resolve(name));
            }
        }
        if (isActive()) {
            if (Files.isDirectory(layout.data())) {
                // The directory itself may be a mount or a link.
                ImageIds.runOnAllFiles("find", layout.data() + "/", "-xdev", "-mindepth", "1", "!", "-name", "lost+found",
                        "-delete");
                DurableFiles.sync(layout.data());
            }
            Files.deleteIfExists(layout.dataNote());
        }
        DurableFiles.sync(layout.home());
    }

    /** Puts back what was replaced, and deletes this directory. */
    void dissolve() throws IOException {
        for (String name : Stream.concat(UNUSED.stream(), ENTRIES.stream()).toList()) {
            move(replaced.resolve(name), layout.home().resolve(name));
        }
        DurableFiles.deleteTree(layout.setup());
        for (Path directory : layout.system() ? List.of(layout.home()) : List.of(layout.data(), layout.home())) {
            // One that is not empty, or is a mount, stays.
            Programs.succeeds("rmdir", directory);
        }
    }

    @Override
    public void close() throws IOException {
        lock.close();
    }

    /** Replaces a file whole and durably, whatever the umask is. */
    static void replace(Path file, String text, String permissions) throws IOException {
        Path fresh = Files.createTempFile(file.getParent(), file.getFileName() + ".", ".new");
        Files.setPosixFilePermissions(Files.writeString(fresh, text), PosixFilePermissions.fromString(permissions));
        DurableFiles.moveInto(fresh, file);
    }

    /** It does nothing if the source is gone, so it can be repeated. */
    static void move(Path from, Path to) throws IOException {
        if (exists(from)) {
            Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
            DurableFiles.sync(to.getParent());
            DurableFiles.sync(from.getParent());
        }
    }

    static boolean exists(Path path) {
        return Files.exists(path, LinkOption.NOFOLLOW_LINKS);
    }

    private <T> Optional<T> read(String name, Class<T> type) throws IOException {
        Path file = layout.setup().resolve(name);
        try {
            return exists(file) ? Optional.of(ApiJson.read(Files.readAllBytes(file), type)) : Optional.empty();
        } catch (UncheckedIOException e) {
            throw new IOException(file + " is damaged", e);
        }
    }

    private void write(String name, Record value) throws IOException {
        replace(layout.setup().resolve(name), new String(ApiJson.write(value), StandardCharsets.UTF_8), "rw-------");
    }
}
