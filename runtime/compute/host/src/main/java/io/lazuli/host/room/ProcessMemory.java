package io.lazuli.host.room;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Scanner;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The memory of processes, see proc(5). That of a process which is gone is 0. Reading blocks.
 *
 * @param sharedBytes the part that is shared memory, which includes the mapped files of a tmpfs
 */
record ProcessMemory(long bytes, long sharedBytes) {

    static final ProcessMemory NONE = new ProcessMemory(0, 0);

    private static final Pattern MAPPING =
            Pattern.compile("[0-9a-f]+-[0-9a-f]+ [^ ]+ [0-9a-f]+ ([0-9a-f]{1,8}):([0-9a-f]{1,8}) ");
    private static final int HEXADECIMAL = 16;

    /** With pages that it shares with others. */
    static ProcessMemory resident(Kernel kernel, long pid) {
        String status = kernel.readOrEmpty(ProcessStat.PROC.resolve(pid + "/status"));
        return new ProcessMemory(bytes(status, "VmRSS:"), bytes(status, "RssShmem:"));
    }

    /**
     * The memory that the kernel could not take back from it, with a share of each page that it has with others. This costs a
     * walk through its page tables. Kernels before 5.3 do not tell files from the rest.
     */
    static ProcessMemory held(Kernel kernel, long pid) {
        String sums = kernel.readOrEmpty(ProcessStat.PROC.resolve(pid + "/smaps_rollup"));
        if (Kernel.number(sums, "Pss_Anon:").isPresent()) {
            return new ProcessMemory(bytes(sums, "Pss_Anon:") + bytes(sums, "Pss_Shmem:"), bytes(sums, "Pss_Shmem:"));
        }
        ProcessMemory resident = resident(kernel, pid);
        long bytes = Kernel.number(sums, "Pss:").isPresent() ? bytes(sums, "Pss:") : resident.bytes();
        return new ProcessMemory(bytes, Math.min(bytes, resident.sharedBytes()));
    }

    /** As {@link #held}, but without the files of these devices that it has mapped. This costs up to three walks. */
    static long heldBytesBeside(Kernel kernel, long pid, Set<Long> devices) {
        ProcessMemory before = held(kernel, pid);
        if (before.sharedBytes() == 0) {
            return before.bytes();
        }
        long mappedBytes = mappedBytes(pid, devices);
        // A file that is mapped or unmapped between the reads must not count.
        ProcessMemory after = held(kernel, pid);
        return after.bytes() - after.sharedBytes()
                + Math.max(0, Math.min(before.sharedBytes(), after.sharedBytes()) - mappedBytes);
    }

    /** A process can have so many mappings that the file does not fit the heap. */
    private static long mappedBytes(long pid, Set<Long> devices) {
        try (Scanner lines = new Scanner(ProcessStat.PROC.resolve(pid + "/smaps"), StandardCharsets.ISO_8859_1)) {
            // The name of a file can have any other line break.
            lines.useDelimiter("\n");
            long sum = 0;
            long shareBytes = 0;
            boolean wanted = false;
            while (lines.hasNext()) {
                String line = lines.next();
                Matcher mapping = MAPPING.matcher(line);
                if (mapping.lookingAt()) {
                    wanted = devices.contains(TmpfsMount.device(
                            Long.parseLong(mapping.group(1), HEXADECIMAL), Long.parseLong(mapping.group(2), HEXADECIMAL)));
                } else if (wanted && line.startsWith("Pss:")) {
                    shareBytes = bytes(line, "Pss:");
                } else if (wanted && line.startsWith("Anonymous:")) {
                    // The changed pages of a private mapping are copies, which the file does not hold.
                    sum += Math.max(0, shareBytes - bytes(line, "Anonymous:"));
                }
            }
            return sum;
        } catch (IOException gone) {
            return 0;
        }
    }

    private static long bytes(String lines, String word) {
        return Kernel.number(lines, word).orElse(0) << 10;
    }

    ProcessMemory plus(ProcessMemory other) {
        return new ProcessMemory(bytes + other.bytes, sharedBytes + other.sharedBytes);
    }

    /** The least that it can be together with the files of a tmpfs, which may be among its shared memory. */
    long leastBytesWith(long tmpfsBytes) {
        return bytes + Math.max(0, tmpfsBytes - sharedBytes);
    }
}
