package io.lazuli.storage.chunk.local;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Names a file system by the running kernel and the device. Containers of one machine share both. Cloned machines share host
 * name, machine id and the UUIDs of their file systems, but each boot draws its own id. So the name must not be stored.
 */
final class FileSystemIdentity {

    private static final Logger LOG = LoggerFactory.getLogger(FileSystemIdentity.class);
    private static final String BOOT = boot(Path.of("/proc/sys/kernel/random/boot_id"));

    private FileSystemIdentity() {}

    static String of(Path directory) throws IOException {
        return of(directory, BOOT);
    }

    static String of(Path directory, String boot) throws IOException {
        return UUID.nameUUIDFromBytes((boot + " " + device(directory)).getBytes(StandardCharsets.UTF_8)).toString();
    }

    /** Without a boot id, the start of process 1 names the boot. Without that, this process counts as a machine of its own. */
    static String boot(Path bootId) {
        try {
            return Files.readString(bootId).strip();
        } catch (IOException e) {
            LOG.debug("there is no boot id: {}", e.toString());
            return ProcessHandle.of(1).flatMap(first -> first.info().startInstant()).map(Instant::toString)
                    .orElseGet(() -> UUID.randomUUID().toString());
        }
    }

    private static String device(Path directory) throws IOException {
        try {
            // Each subvolume and each overlay has a device number of its own, but no space of its own.
            FileStore store = Files.getFileStore(directory);
            if (store.type().equals("btrfs")) {
                return store.name();
            } else if (store.type().equals("overlay")) {
                return "overlay of " + store.getTotalSpace();
            }
        } catch (IOException e) {
            LOG.debug("the mount of {} is not known, as in a chroot: {}", directory, e.toString());
        }
        boolean unix = directory.getFileSystem().supportedFileAttributeViews().contains("unix");
        return String.valueOf(unix ? Files.getAttribute(directory, "unix:dev") : directory.toRealPath().getRoot());
    }
}
