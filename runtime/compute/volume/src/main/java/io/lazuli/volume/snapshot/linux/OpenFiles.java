package io.lazuli.volume.snapshot.linux;

import io.lazuli.kernel.files.DurableFiles;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The inodes that processes can change without an event. Devices are not compared, because {@code /proc} gives other numbers
 * for them on btrfs and overlays. A wrong match only costs time.
 */
public final class OpenFiles {

    private static final Pattern SHARED_MAPPING = Pattern.compile("\\S++ .(.).s \\S+ \\S+ (\\d+)");

    private final Set<Long> held = new HashSet<>();
    private final Set<Long> mapped = new HashSet<>();
    private boolean isComplete = true;

    private OpenFiles() {}

    public static OpenFiles of(Set<Long> pids) {
        OpenFiles files = new OpenFiles();
        for (long pid : pids) {
            Path process = Path.of("/proc", Long.toString(pid));
            // The first try can fail because the process is just ending.
            if (!files.tryToAdd(process)) {
                files.isComplete &= files.tryToAdd(process);
            }
        }
        return files;
    }

    /** Those that are open for writing or have a shared mapping. An open file may have been mapped for a while. */
    public Set<Long> held() {
        return held;
    }

    /** Whether it may have a shared mapping that is writable. */
    public boolean mayBeMapped(long inode) {
        return !isComplete || mapped.contains(inode);
    }

    public boolean isComplete() {
        return isComplete;
    }

    /** Returns false if it hides its files, as a process does that is not dumpable. */
    private boolean tryToAdd(Path process) {
        try {
            addProcess(process);
            return true;
        } catch (IOException | UncheckedIOException e) {
            return Files.notExists(process.resolve("exe"));
        }
    }

    private void addProcess(Path process) throws IOException {
        if (addThread(process)) {
            return;
        }
        for (Path thread : DurableFiles.list(process.resolve("task"))) {
            if (addThread(thread)) {
                return;
            }
        }
    }

    /** Returns false if it has ended. The other threads of its process may go on. */
    private boolean addThread(Path thread) throws IOException {
        boolean isAlive = false;
        try (BufferedReader maps = Files.newBufferedReader(thread.resolve("maps"), StandardCharsets.ISO_8859_1)) {
            Matcher mapping = SHARED_MAPPING.matcher("");
            for (String line = maps.readLine(); line != null; line = maps.readLine()) {
                isAlive = true;
                if (mapping.reset(line).lookingAt()) {
                    long inode = new BigInteger(mapping.group(2)).longValue();
                    held.add(inode);
                    if (mapping.group(1).equals("w")) {
                        mapped.add(inode);
                    }
                }
            }
        }
        if (isAlive) {
            addDescriptors(thread.resolve("fd"));
        }
        return isAlive;
    }

    private void addDescriptors(Path path) throws IOException {
        try (Descriptor directory = Descriptor.PATHS.openDirectory(Descriptor.nameOf(path))) {
            for (List<byte[]> names = directory.nextNames(); !names.isEmpty(); names = directory.nextNames()) {
                for (byte[] name : names) {
                    Optional<Stat> file = directory.stat(name, Libc.AT_STATX_DONT_SYNC).filter(stat -> stat.type() == Modes.FILE);
                    // The mode of the link says how the file was opened.
                    if (file.isPresent()
                            && directory.stat(name).filter(link -> (link.mode() & Modes.OWNER_WRITE) != 0).isPresent()) {
                        held.add(file.get().inode());
                    }
                }
            }
        }
    }
}
