package io.lazuli.cli.local;

import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigResolveOptions;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.kernel.config.ConfigFile;
import io.lazuli.kernel.files.DataDirectory;
import io.lazuli.kernel.files.MasterKey;
import io.lazuli.kernel.files.MasterKeyFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The master key of a cloud of this machine. Each node has a copy, so any one is enough for a recovery. */
public record LocalKeys(CloudDirectory cloud) {

    /** Makes the key of a cloud that never ran, and gives the cloud's key to nodes that lack it. It returns warnings. */
    List<String> provide() {
        List<LocalNode> nodes = cloud.nodes();
        Map<Path, List<MasterKey>> files = read(nodes);
        List<MasterKey> known = merged(files);
        List<MasterKey> keys = known.isEmpty() && nodes.stream().allMatch(LocalKeys::isNew) ? withNewKey(known) : known;
        List<String> warnings = new ArrayList<>();
        for (LocalNode node : nodes) {
            Path file = fileOf(node);
            // A place that the owner has chosen is the owner's to fill.
            if (keys.isEmpty() || !files.get(file).isEmpty() || !file.equals(node.directory().resolve(MasterKeyFile.NAME))) {
                continue;
            }
            try {
                write(file, keys);
                if (!isNew(node)) {
                    warnings.add(file + " was missing or damaged, and was copied from another node");
                }
            } catch (CliException e) {
                if (known.isEmpty()) {
                    throw e;
                }
                warnings.add(e.getMessage());
            }
        }
        return warnings;
    }

    /** Whether no node has a file with a key. */
    public boolean isEmpty() {
        return merged(read(cloud.nodes())).isEmpty();
    }

    /** Gives all nodes a first key, or finishes an attempt that was interrupted. It returns the key's id. */
    public String create() {
        requireCloud();
        try (CloudDirectory.Lock _ = cloud.lock()) {
            Map<Path, List<MasterKey>> files = read(cloud.nodes());
            if (files.values().stream().noneMatch(List::isEmpty)) {
                throw new CliException("the cloud in " + cloud.root() + " has a master key; 'lazuli key change' changes it");
            }
            List<MasterKey> known = merged(files);
            return writeAll(files, known.isEmpty() ? withNewKey(known) : known);
        }
    }

    /** Adds a key to the files of all nodes, and returns its id. One that already follows the key in use is taken instead. */
    public String add(String idInUse) {
        requireCloud();
        try (CloudDirectory.Lock _ = cloud.lock()) {
            Map<Path, List<MasterKey>> files = read(cloud.nodes());
            List<MasterKey> known = merged(files);
            Optional<MasterKey> waiting = files.values().stream()
                    .filter(keys -> keys.size() > 1 && keys.get(keys.size() - 2).id().equals(idInUse))
                    .map(List::getLast).findFirst();
            return writeAll(files, waiting
                    .map(key -> Stream.concat(known.stream().filter(other -> !other.equals(key)), Stream.of(key)).toList())
                    .orElseGet(() -> withNewKey(known)));
        }
    }

    /** The first node's copy. */
    public Path file() {
        return fileOf(cloud.nodes().getFirst());
    }

    /** The keys, followed by a new one. */
    public static List<MasterKey> withNewKey(List<MasterKey> keys) {
        return Stream.concat(keys.stream(), Stream.of(MasterKey.random(new SecureRandom()))).toList();
    }

    private void requireCloud() {
        if (cloud.nodeDirectories().isEmpty()) {
            throw new CliException("there is no cloud in " + cloud.root() + "; 'lazuli up' makes one with a master key");
        }
    }

    private static boolean isNew(LocalNode node) {
        return node.data() == Founding.Data.NONE && Files.notExists(node.directory().resolve("node.id"));
    }

    private static Path fileOf(LocalNode node) {
        try {
            return MasterKeyFile.locate(ConfigFile.parse(node.confFile())
                    .withFallback(ConfigFactory.parseMap(Map.of(DataDirectory.HERE, node.directory().toString())))
                    .resolve(ConfigResolveOptions.defaults().setAllowUnresolved(true)), node.directory());
        } catch (ConfigException e) {
            throw new CliException("cannot use " + node.confFile() + ": " + e.getMessage());
        }
    }

    /** A file that cannot be used has no keys. Its node warns of it. */
    private static Map<Path, List<MasterKey>> read(List<LocalNode> nodes) {
        Map<Path, List<MasterKey>> files = new LinkedHashMap<>();
        for (LocalNode node : nodes) {
            Path file = fileOf(node);
            try {
                files.put(file, MasterKeyFile.read(file));
            } catch (IOException unusable) {
                files.put(file, List.of());
            }
        }
        return files;
    }

    private static List<MasterKey> merged(Map<Path, List<MasterKey>> files) {
        return MasterKeyFile.merged(List.copyOf(files.values()));
    }

    private static String writeAll(Map<Path, List<MasterKey>> files, List<MasterKey> keys) {
        files.keySet().forEach(file -> write(file, keys));
        return keys.getLast().id();
    }

    /** A damaged file is kept beside the new one, because it may hold the last trace of a key. */
    private static void write(Path file, List<MasterKey> keys) {
        try {
            try {
                MasterKeyFile.read(file);
            } catch (MasterKeyFile.Damaged damaged) {
                Files.move(file, file.resolveSibling(file.getFileName() + ".damaged-" + System.currentTimeMillis()));
            }
            MasterKeyFile.write(file, keys);
        } catch (IOException e) {
            throw new CliException("cannot write the master key to " + file + ": " + e.getMessage());
        }
    }
}
