package io.lazuli.node.recover;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.config.ConfigFile;
import io.lazuli.kernel.files.DurableFiles;
import io.lazuli.kernel.files.MembersFile;
import io.lazuli.kernel.files.MirroredFile;
import io.lazuli.storage.store.raft.transport.Starts;
import io.lazuli.volume.keeper.VolumeRecovery;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The data directories that are left of one cloud. No node can start in them until this is closed. Changes no file. */
final class OldNodes implements AutoCloseable {

    /**
     * What tells of a node's cloud, which has no id of its own.
     *
     * @param stores ids of its store and of those that it has met; none in directories of early versions
     * @param replicas names of their directories
     */
    private record Kin(Path directory, Optional<String> cloudName, Set<Long> stores, Set<String> members, Set<String> replicas) {

        boolean isOfCloudOf(Kin other) {
            if (cloudName.isPresent() && other.cloudName.isPresent() && !cloudName.equals(other.cloudName)) {
                return false;
            }
            // Voters of one group meet. Addresses tell less: all clouds of 'lazuli up' may have the same.
            boolean mustHaveMet = !stores.isEmpty() && !other.stores.isEmpty() && !Collections.disjoint(replicas, other.replicas);
            return !Collections.disjoint(stores, other.stores) || !mustHaveMet && !Collections.disjoint(members, other.members);
        }
    }

    private final List<Path> directories = new ArrayList<>();
    private final List<FileChannel> locks = new ArrayList<>();

    private OldNodes() {}

    /** @throws RecoveryException if one is no node's, a node runs in it, or they are of different clouds */
    static OldNodes open(List<Path> named) throws IOException {
        OldNodes nodes = new OldNodes();
        try {
            for (Path directory : named) {
                nodes.add(directory);
            }
            nodes.requireOneCloud();
            return nodes;
        } catch (IOException | RuntimeException e) {
            nodes.close();
            throw e;
        }
    }

    private void add(Path named) throws IOException {
        if (!Files.isDirectory(named)) {
            throw new RecoveryException("there is no directory " + named);
        }
        Path directory = named.toRealPath();
        if (!Files.isReadable(directory)) {
            throw new RecoveryException(named + " may not be read; run this as the user of the node");
        }
        if (Stream.of("store", "chunks", VolumeRecovery.DIRECTORY).map(directory::resolve).noneMatch(Files::isDirectory)) {
            boolean isCloud = Files.exists(directory.resolve("cloud.lock"));
            throw new RecoveryException(named + " holds no data of a storage node; " + (isCloud
                    ? "name the directories of the nodes in it, such as " + named.resolve("node-1")
                    : "name the directory that was a node's lazuli.node.data-dir, or a mounted disk of lazuli.node.disks"));
        }
        if (!directories.contains(directory)) {
            lock(directory);
            directories.add(directory);
        }
    }

    /** A shared lock needs no right to write. */
    private void lock(Path directory) throws IOException {
        Path file = directory.resolve("node.lock");
        if (!Files.exists(file)) {
            return;
        }
        locks.add(FileChannel.open(file, StandardOpenOption.READ));
        boolean free;
        try {
            free = locks.getLast().tryLock(0, Long.MAX_VALUE, true) != null;
        } catch (OverlappingFileLockException e) {
            free = false;
        }
        if (!free) {
            throw new RecoveryException("a node runs in " + directory + "; stop it first");
        }
    }

    private void requireOneCloud() throws IOException {
        List<Kin> others = new ArrayList<>();
        for (Path directory : directories) {
            others.add(kin(directory));
        }
        List<Kin> cloud = new ArrayList<>(List.of(others.removeFirst()));
        for (int i = 0; i < cloud.size(); i++) {
            List<Kin> related = others.stream().filter(cloud.get(i)::isOfCloudOf).toList();
            cloud.addAll(related);
            others.removeAll(related);
        }
        if (!others.isEmpty()) {
            throw new RecoveryException(cloud.getFirst().directory + " and " + others.getFirst().directory
                    + " are of different clouds; name only directories of one");
        }
    }

    private static Kin kin(Path directory) throws IOException {
        Path store = directory.resolve("store");
        Set<String> replicas = DurableFiles.listIfPresent(store).stream().map(one -> one.getFileName().toString())
                .filter(name -> name.startsWith("group-")).collect(Collectors.toSet());
        return new Kin(directory, cloudName(directory), storesKnownIn(store),
                Set.copyOf(MembersFile.read(directory).addresses()), replicas);
    }

    private static Set<Long> storesKnownIn(Path store) {
        try {
            return Starts.storesKnownIn(store);
        } catch (IOException | RuntimeException damaged) {
            return Set.of();
        }
    }

    /** Empty unless a file in the directory has it in plain words. */
    private static Optional<String> cloudName(Path directory) {
        try {
            Config config = ConfigFile.parse(directory.resolve(NewConfig.NODE_FILE));
            return Optional.of(config.getString(NewConfig.CLOUD_NAME));
        } catch (ConfigException notThere) {
            return Optional.empty();
        }
    }

    List<Path> directories() {
        return List.copyOf(directories);
    }

    Optional<Path> configFile() {
        // Without root, 'lazuli init' and 'lazuli join' keep the data in a directory beside the file.
        return Stream.concat(directories.stream(), directories.stream().filter(one -> one.endsWith("data")).map(Path::getParent))
                .map(directory -> directory.resolve(NewConfig.NODE_FILE))
                .filter(file -> file.toFile().length() > 0).findFirst();
    }

    /** The highest that a node has written down. */
    int formatLevel() throws IOException {
        int level = FormatLevel.FIRST;
        for (Path directory : directories) {
            Path file = directory.resolve(Recovery.FORMAT_LEVEL_FILE);
            String text = MirroredFile.read(file).text().orElse("");
            level = Math.max(level, text.matches("[0-9]{1,5}") ? Integer.parseInt(text) : 0);
        }
        return level;
    }

    @Override
    public void close() throws IOException {
        for (FileChannel lock : locks) {
            lock.close();
        }
    }
}
