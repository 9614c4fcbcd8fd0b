package io.lazuli.host.room;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A process as {@code /proc/PID/stat} tells of it, see proc(5).
 *
 * @param cpuMillis its own time and that of the children for which it has waited
 */
record ProcessStat(long pid, long parent, long session, long cpuMillis) {

    static final Path PROC = Path.of("/proc");

    /** Linux counts in hundredths of a second on all processors that Java runs on. */
    private static final long TICK_MILLIS = 10;
    /** Counted from the field after the name. */
    private static final int PARENT = 1;
    private static final int SESSION = 3;
    private static final int FIRST_TIME = 11;
    private static final int TIMES = 4;

    /** Empty if the process is gone. */
    static Optional<ProcessStat> read(Kernel kernel, long pid) {
        return parse(pid, file(kernel, pid, "stat"));
    }

    static Optional<ProcessStat> parse(long pid, String stat) {
        String[] fields = stat.substring(stat.lastIndexOf(')') + 1).strip().split(" ", FIRST_TIME + TIMES + 1);
        if (fields.length < FIRST_TIME + TIMES) {
            return Optional.empty();
        }
        long ticks = Arrays.stream(fields, FIRST_TIME, FIRST_TIME + TIMES).mapToLong(time -> Kernel.parse(time).orElse(0)).sum();
        return Optional.of(new ProcessStat(
                pid, Kernel.parse(fields[PARENT]).orElse(0), Kernel.parse(fields[SESSION]).orElse(0), ticks * TICK_MILLIS));
    }

    /** With pages that it shares with others; 0 if it is gone. */
    static long residentBytes(Kernel kernel, long pid) {
        return Kernel.number(file(kernel, pid, "status"), "VmRSS:").orElse(0) << 10;
    }

    /**
     * The memory that the kernel could not take back from it, with a share of each page that it has with others. This costs a
     * walk through its page tables. Kernels before 5.3 do not tell files from the rest.
     */
    static long heldBytes(Kernel kernel, long pid) {
        String sums = file(kernel, pid, "smaps_rollup");
        OptionalLong anonymous = Kernel.number(sums, "Pss_Anon:");
        if (anonymous.isPresent()) {
            return (anonymous.getAsLong() + Kernel.number(sums, "Pss_Shmem:").orElse(0)) << 10;
        }
        OptionalLong all = Kernel.number(sums, "Pss:");
        return all.isPresent() ? all.getAsLong() << 10 : residentBytes(kernel, pid);
    }

    private static String file(Kernel kernel, long pid, String name) {
        try {
            return kernel.read(PROC.resolve(pid + "/" + name));
        } catch (IOException goneOrHidden) {
            return "";
        }
    }
}
