package io.lazuli.kernel.files;

import com.typesafe.config.Config;
import io.lazuli.kernel.config.TextEncoding;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The file with a cloud's master keys: one a line, the newest last. Former keys stay in it, because replicas that have missed a
 * change need them in a recovery. They open nothing that the newest does not open.
 */
public final class MasterKeyFile {

    public static final String NAME = "master.key";
    public static final String SETTING = "lazuli.master-key.file";
    /** Follows a node's id in its warning, if neither the node nor its cloud has a key. */
    public static final String WARNING_OF_NONE = " has no master key, so secrets and keys are stored in clear";
    /** A file that is written loses the oldest beyond these. */
    public static final int MAX_KEYS = 100;

    private static final int MAX_BYTES = 1 << 16;
    private static final String HEAD = "# The master keys of a Lazuli cloud, the newest last. Keep a copy in a safe place.\n";

    private MasterKeyFile() {}

    /** Where a configuration expects the file. {@code home} is the directory of the configuration's own file. */
    public static Path locate(Config config, Path home) {
        String named = config.hasPath(SETTING) ? config.getString(SETTING) : "";
        return home.resolve(named.isBlank() ? NAME : named);
    }

    /**
     * It is empty only if there is no such file.
     *
     * @throws IOException with a message for people, which quotes nothing of the file
     */
    public static List<MasterKey> read(Path file) throws IOException {
        byte[] bytes;
        try (InputStream in = Files.newInputStream(file)) {
            bytes = in.readNBytes(MAX_BYTES + 1);
        } catch (NoSuchFileException none) {
            return List.of();
        } catch (IOException e) {
            String why = e instanceof AccessDeniedException ? "no permission" : e.getMessage();
            throw new IOException(file + " cannot be read (" + why + ")", e);
        }
        if (bytes.length > MAX_BYTES) {
            throw new Damaged(file, "it has more than " + MAX_BYTES + " bytes");
        }
        List<MasterKey> keys = new ArrayList<>();
        List<String> lines = TextEncoding.decode(bytes).lines().map(String::strip).toList();
        for (int i = 0; i < lines.size(); i++) {
            String problem = "line " + (i + 1) + " is no master key";
            if (!lines.get(i).isEmpty() && !lines.get(i).startsWith("#")) {
                keys.add(MasterKey.parse(lines.get(i)).orElseThrow(() -> new Damaged(file, problem)));
            }
        }
        if (keys.isEmpty()) {
            throw new Damaged(file, "it holds no key");
        }
        return List.copyOf(keys);
    }

    /** Replaces the file whole and durably. Only its owner may read it, who stays the same. A link is followed. */
    public static void write(Path file, List<MasterKey> keys) throws IOException {
        boolean exists = Files.exists(file);
        Path real = exists ? file.toRealPath() : file.toAbsolutePath();
        Path fresh = Files.createTempFile(real.getParent(), real.getFileName() + ".", ".new",
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        try {
            Files.writeString(fresh, text(keys));
            if (exists && !Files.getOwner(real).equals(Files.getOwner(fresh))) {
                Files.setOwner(fresh, Files.getOwner(real));
            }
            DurableFiles.moveInto(fresh, real);
        } finally {
            Files.deleteIfExists(fresh);
        }
    }

    /** The content of a file with these keys. */
    public static String text(List<MasterKey> keys) {
        return keys.stream().skip(Math.max(0, keys.size() - MAX_KEYS)).map(MasterKey::line)
                .collect(Collectors.joining("\n", HEAD, "\n"));
    }

    /** Each key of these files once. The newest is that of the longest file. */
    public static List<MasterKey> merged(List<List<MasterKey>> files) {
        return files.stream().sorted(Comparator.comparingInt(keys -> -keys.size()))
                .flatMap(keys -> keys.reversed().stream()).distinct().toList().reversed();
    }

    /** The file could be read, but is not what it should be. */
    public static final class Damaged extends IOException {

        private static final long serialVersionUID = 1;

        Damaged(Path file, String how) {
            super(file + " is damaged (" + how + ")");
        }
    }
}
