package io.lazuli.cli.doctor;

import io.lazuli.kernel.files.LogFiles;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Finds the last error of a node's last run at the ends of its logs. */
final class LastError {

    /** A JVM that cannot start, or ends for its memory, writes to the console only. */
    private static final Pattern ON_CONSOLE =
            Pattern.compile("^lazuli(?: node)?: (?!.*(?:\\bready|arning|waiting for))|Error|^Invalid |^Could not |^Too small ");
    private static final Pattern IN_LOG = Pattern.compile("^\\S+ ERROR |\"level\":\"ERROR\"");
    private static final Pattern START = Pattern.compile("node \\S+ of cloud \\S+ starts in ");
    /** A console that has been silent for so long beside the log tells of an earlier run. */
    private static final long SAME_RUN_MILLIS = 5_000;

    private LastError() {}

    /** The line with the name of its file; empty if there is none. */
    static String in(LogFiles logs) {
        try {
            List<LogFiles.Log> all = logs.list();
            Optional<LogFiles.Log> log = all.stream().filter(file -> file.name().equals("node.log")).findFirst();
            long sinceMillis = log.map(file -> file.modifiedMillis() - SAME_RUN_MILLIS).orElse(0L);
            Optional<LogFiles.Log> console = all.stream()
                    .filter(file -> file.name().equals("console.log") && file.modifiedMillis() >= sinceMillis).findFirst();
            if (console.isPresent()) {
                Optional<String> last = tail(logs, console.get()).stream().findFirst().filter(ON_CONSOLE.asPredicate());
                if (last.isPresent()) {
                    return last.get() + " (log/console.log)";
                }
            }
            return log.isEmpty() ? "" : tail(logs, log.get()).stream().takeWhile(START.asPredicate().negate())
                    .filter(IN_LOG.asPredicate()).findFirst().map(line -> line + " (log/node.log)").orElse("");
        } catch (IOException unreadable) {
            return "";
        }
    }

    /** The last line first. */
    private static List<String> tail(LogFiles logs, LogFiles.Log log) throws IOException {
        return logs.read(log.id(), Math.max(0, log.bytes() - LogFiles.PAGE_BYTES + 1)).text().lines()
                .filter(line -> !line.isBlank()).toList().reversed();
    }
}
