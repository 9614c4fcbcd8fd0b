package io.lazuli.host.disk;

import io.lazuli.host.ids.IdSpace;
import io.lazuli.kernel.ids.SystemTool;
import io.lazuli.kernel.ids.UserNamespace;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Measures trees with GNU {@code find}, because the JDK does not tell a file's blocks. It takes no heap for their entries,
 * reaches any depth, enters directories of any mode and of images' ids, and follows no link. Blocks; any thread.
 */
public final class DiskWalk {

    private static final Logger LOG = LoggerFactory.getLogger(DiskWalk.class);
    private static final Duration TIMEOUT = Duration.ofMinutes(10);
    /** Depth, type, number of names, length, sectors, and the tree's path. */
    private static final String ENTRY_FORMAT = "%d %y %n %s %b %H\\n";
    private static final int ENTRY_FIELDS = 6;

    /** Each of the names of a file counts for its part of the file. */
    private record Entry(boolean isTop, boolean isFile, long names, long lengthBytes, long allocatedBytes) {

        static Entry of(String[] fields) {
            return new Entry(fields[0].equals("0"), fields[1].equals("f"),
                    fields[1].equals("d") ? 1 : Math.max(1, Long.parseLong(fields[2])), Long.parseLong(fields[3]),
                    Long.parseLong(fields[4]) * DiskUsage.SECTOR_BYTES);
        }

        DiskUsage usage(boolean discountsXfs) {
            long bytes = DiskUsage.entryBytes(lengthBytes, allocatedBytes, discountsXfs);
            return isTop ? DiskUsage.ofTop(bytes) : new DiskUsage(isFile ? lengthBytes / names : 0, bytes / names);
        }

        HeldSpace heldSpace() {
            long countedBytes = usage(false).diskBytes();
            return new HeldSpace(countedBytes, Math.min(countedBytes, allocatedBytes / names));
        }
    }

    private DiskWalk() {}

    /**
     * Trees that do not exist are left out, and so are entries that vanish meanwhile.
     *
     * @param discountsXfs as for {@link DiskUsage#entryBytes}
     * @throws IOException also if the machine has no GNU {@code find}
     */
    public static Map<Path, DiskUsage> measure(Collection<Path> tops, boolean discountsXfs) throws IOException {
        return sum(tops, entry -> entry.usage(discountsXfs), DiskUsage::plus);
    }

    /** As {@link #measure}, for the disk watch. */
    static Map<Path, HeldSpace> heldSpace(Collection<Path> tops) throws IOException {
        return sum(tops, Entry::heldSpace, HeldSpace::plus);
    }

    private static <T> Map<Path, T> sum(Collection<Path> tops, Function<Entry, T> value, BinaryOperator<T> plus)
            throws IOException {
        Map<String, Path> byName = new HashMap<>();
        tops.stream().filter(Files::exists).forEach(top -> byName.put(top.toAbsolutePath().toString(), top));
        Map<Path, T> usages = new HashMap<>();
        if (!byName.isEmpty()) {
            Stream<String> arguments = Stream.concat(byName.keySet().stream(), Stream.of("-xdev", "-printf", ENTRY_FORMAT));
            find(privilegedPrefix(), arguments, line -> {
                String[] fields = line.split(" ", ENTRY_FIELDS);
                usages.merge(byName.get(fields[ENTRY_FIELDS - 1]), value.apply(Entry.of(fields)), plus);
            });
        }
        if (usages.isEmpty() && byName.values().stream().anyMatch(Files::exists)) {
            throw new IOException("the files cannot be measured; install the package findutils");
        }
        return usages;
    }

    /** The words that run a command with access to all files of roles. It is empty for root, and without a user namespace. */
    static List<String> privilegedPrefix() throws IOException {
        return IdSpace.get().exists() && !UserNamespace.isRoot() ? IdSpace.get().enter() : List.of();
    }

    /** Passes on the lines that {@code find} prints. It complains of files that vanish meanwhile, which is no failure. */
    static void find(List<String> prefix, Stream<String> arguments, Consumer<String> lines) throws IOException {
        List<String> command = Stream.concat(Stream.concat(prefix.stream(), Stream.of("find")), arguments).toList();
        try (SystemTool find = new SystemTool(command, TIMEOUT);
                BufferedReader output = find.process().inputReader(StandardCharsets.UTF_8)) {
            for (String line = output.readLine(); line != null; line = output.readLine()) {
                lines.accept(line);
            }
            int exitCode = find.process().onExit().join().exitValue();
            if (exitCode > 1) {
                throw new IOException("the files cannot be measured: find has ended with code " + exitCode);
            }
            find.complaint().ifPresent(complaint -> LOG.debug("Some files are not counted: {}", complaint));
        } catch (NumberFormatException | IndexOutOfBoundsException e) {
            throw new IOException("the files cannot be measured: the output of find is incomplete", e);
        }
    }
}
