package io.lazuli.host.room;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;

/**
 * A process as {@code /proc/PID/stat} tells of it, see proc(5).
 *
 * @param cpuMillis its own time and that of the children for which it has waited
 */
record ProcessStat(long pid, long parent, long session, long cpuMillis, long threads) {

    static final Path PROC = Path.of("/proc");

    /** Linux counts in hundredths of a second on all processors that Java runs on. */
    private static final long TICK_MILLIS = 10;
    /** Counted from the field after the name. */
    private static final int PARENT = 1;
    private static final int SESSION = 3;
    private static final int FIRST_TIME = 11;
    private static final int TIMES = 4;
    private static final int THREADS = 17;

    /** Empty if the process is gone. */
    static Optional<ProcessStat> read(Kernel kernel, long pid) {
        return parse(pid, kernel.readOrEmpty(PROC.resolve(pid + "/stat")));
    }

    static Optional<ProcessStat> parse(long pid, String stat) {
        String[] fields = stat.substring(stat.lastIndexOf(')') + 1).strip().split(" ", THREADS + 2);
        if (fields.length <= THREADS) {
            return Optional.empty();
        }
        long ticks = Arrays.stream(fields, FIRST_TIME, FIRST_TIME + TIMES).mapToLong(time -> Kernel.parse(time).orElse(0)).sum();
        return Optional.of(new ProcessStat(pid, Kernel.parse(fields[PARENT]).orElse(0), Kernel.parse(fields[SESSION]).orElse(0),
                ticks * TICK_MILLIS, Kernel.parse(fields[THREADS]).orElse(0)));
    }
}
