package io.lazuli.host.disk;

import io.lazuli.spec.instance.InstanceKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/**
 * All that roles keep on the disk of a node's working directories. Any thread.
 *
 * @param host the node's directory {@code host}
 * @param volumes gives the directories of volumes with their instances, and does not block
 * @param processes gives the instance of each pid
 */
public record RoleFiles(Path host, Supplier<Map<Path, InstanceKey>> volumes, Supplier<Map<Long, InstanceKey>> processes) {

    /** Blocks. It measures volumes itself, because their keepers lag, and {@code fallocate} takes a disk at once. */
    Map<FileOwner, HeldSpace> spaceByOwner() throws IOException {
        Map<Path, FileOwner> owners = new HashMap<>();
        for (Map.Entry<Path, InstanceKey> volume : volumes.get().entrySet()) {
            if (sharesDisk(volume.getKey())) {
                owners.put(volume.getKey(), FileOwner.of(volume.getValue()));
            }
        }
        Map<FileOwner, HeldSpace> spaces = WorkFiles.spaceByOwner(host);
        WorkFiles.spaceByOwner(owners).forEach((owner, more) -> spaces.merge(owner, more, HeldSpace::plus));
        DeletedFiles.bytesByOwner(host, processes.get())
                .forEach((owner, bytes) -> spaces.merge(owner, HeldSpace.of(bytes), HeldSpace::plus));
        return spaces;
    }

    /** Sizes are compared too, because each subvolume of btrfs has its own device. It is false for a missing directory. */
    boolean sharesDisk(Path directory) throws IOException {
        try {
            return Files.getAttribute(directory, "unix:dev").equals(Files.getAttribute(host, "unix:dev"))
                    || directory.toFile().getTotalSpace() == host.toFile().getTotalSpace();
        } catch (NoSuchFileException missing) {
            return false;
        }
    }

    /** Where the owner's files are, for people. */
    String placeOf(FileOwner owner) {
        return owner.place(Set.copyOf(volumes.get().values()));
    }
}
