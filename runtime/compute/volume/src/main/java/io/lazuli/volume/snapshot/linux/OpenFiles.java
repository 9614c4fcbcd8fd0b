package io.lazuli.volume.snapshot.linux;

import io.lazuli.kernel.files.DurableFiles;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The inodes that processes can change without an event. Devices are not compared, because {@code /proc} gives other numbers
 * for them on btrfs and overlays. A wrong match only costs time.
 */
public final class OpenFiles {

    private static final Pattern SHARED_MAPPING = Pattern.compile("\\S++ .(.).s \\S+ \\S+ (\\d+)");
    private static final Pattern FLAGS_AND_INODE = Pattern.compile("flags:\\s(\\d+)\nmnt_id:.*\nino:\\s(\\d+)\n");
    private static final int INFO_BYTES = 128;
    private static final int O_ACCMODE = 3;
    private static final String FLAGS = "flags:";
    private static final int O_DIRECT = System.getProperty("os.arch").equals("aarch64") ? 0x10000 : 0x4000;
    /** With more, all files count as held. */
    private static final int MAX_INODES = 20_000;

    private final Set<Long> held = new HashSet<>();
    private final Set<Long> mapped = new HashSet<>();
    private final Set<Long> direct = new HashSet<>();
    private boolean isComplete = true;

    private OpenFiles() {}

    public static OpenFiles of(Set<Long> pids) {
        OpenFiles files = new OpenFiles();
        for (long pid : pids) {
            Path process = Path.of("/proc", Long.toString(pid));
            // The first try can fail because the process is just ending.
            boolean isAdded = files.tryToAdd(process);
            if (!isAdded && !files.tryToAdd(process)) {
                files.isComplete = false;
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

    /** Whether a process with asynchronous I/O may have it open for direct writes, which no pause holds up. */
    public boolean mayBeWrittenLate(long inode) {
        return !isComplete || direct.contains(inode);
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
        boolean isAsynchronous = false;
        try (BufferedReader maps = Files.newBufferedReader(thread.resolve("maps"), StandardCharsets.ISO_8859_1)) {
            Matcher mapping = SHARED_MAPPING.matcher("");
            for (String line = maps.readLine(); line != null; line = maps.readLine()) {
                isAlive = true;
                if (mapping.reset(line).lookingAt()) {
                    long inode = new BigInteger(mapping.group(2)).longValue();
                    isAsynchronous |= line.contains("[aio]") || line.contains("[io_uring]");
                    if (hold(inode) && mapping.group(1).equals("w")) {
                        mapped.add(inode);
                    }
                }
            }
        }
        if (isAlive && Files.isReadable(thread.resolve("fd"))) {
            addDescriptors(thread, isAsynchronous);
        } else if (isAlive) {
            addDescriptorsOfOtherUser(thread, isAsynchronous);
        }
        return isAlive;
    }

    /** Returns false if there is no room for it. */
    private boolean hold(long inode) {
        if (held.size() == MAX_INODES) {
            isComplete = false;
            return false;
        }
        held.add(inode);
        return true;
    }

    private static boolean isDirect(Path thread, byte[] descriptor) throws IOException {
        Path info = thread.resolve("fdinfo").resolve(new String(descriptor, StandardCharsets.ISO_8859_1));
        try (Stream<String> lines = Files.lines(info, StandardCharsets.ISO_8859_1)) {
            return lines.filter(line -> line.startsWith(FLAGS)).limit(1)
                    .anyMatch(line -> (Long.parseLong(line.substring(FLAGS.length()).strip(), 8) & O_DIRECT) != 0);
        } catch (NoSuchFileException closedMeanwhile) {
            return false;
        }
    }

    /** Since Linux 5.14 the owner of a user namespace may read this of all its processes. Sockets count as files here. */
    private void addDescriptorsOfOtherUser(Path thread, boolean isAsynchronous) throws IOException {
        for (Path info : DurableFiles.list(thread.resolve("fdinfo"))) {
            Matcher fields;
            try (InputStream in = Files.newInputStream(info)) {
                fields = FLAGS_AND_INODE.matcher(new String(in.readNBytes(INFO_BYTES), StandardCharsets.ISO_8859_1));
            } catch (NoSuchFileException closedMeanwhile) {
                continue;
            }
            if (!fields.find()) {
                throw new IOException(info + " names no inode");
            }
            long flags = Long.parseLong(fields.group(1), 8);
            long inode = Long.parseUnsignedLong(fields.group(2));
            if ((flags & O_ACCMODE) != 0 && hold(inode) && isAsynchronous && (flags & O_DIRECT) != 0) {
                direct.add(inode);
            }
        }
    }

    private void addDescriptors(Path thread, boolean isAsynchronous) throws IOException {
        try (Descriptor directory = Descriptor.PATHS.openDirectory(Descriptor.nameOf(thread.resolve("fd")))) {
            for (List<byte[]> names = directory.nextNames(); !names.isEmpty(); names = directory.nextNames()) {
                for (byte[] name : names) {
                    Optional<Stat> file = directory.stat(name, Libc.AT_STATX_DONT_SYNC).filter(stat -> stat.type() == Modes.FILE);
                    // The mode of the link says how the file was opened.
                    if (file.isPresent()
                            && directory.stat(name).filter(link -> (link.mode() & Modes.OWNER_WRITE) != 0).isPresent()
                            && hold(file.get().inode()) && isAsynchronous && isDirect(thread, name)) {
                        direct.add(file.get().inode());
                    }
                }
            }
        }
    }
}
