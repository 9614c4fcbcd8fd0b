package io.lazuli.host.program;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Finds the line that says why a program has ended. It reads the output backwards, passes over stack frames and the words of
 * wrappers such as npm, and takes the first line that tells of an error. Pure.
 */
final class CrashCause {

    /** An error that so many other lines follow was survived. */
    private static final int MAX_LATER_LINES = 10;
    /** Of a message with several lines, the first one names the error. */
    private static final int MAX_MESSAGE_LINES = 4;
    private static final int MAX_SPRING_REPORT_LINES = 60;

    /** What a runtime or a wrapper prints after any error. */
    private static final Pattern TRAILER = Pattern.compile(String.join("|",
            "\\s+(at |from |\\.\\.\\. \\d)", "\\s*\\d+: 0x", "\\s*[\\]})]+,?$",
            "Node\\.js v\\d", "\\(Use `node --trace", "Emitted '.*' event", "-+ Native stack trace",
            "npm (error|ERR!|warn|WARN|notice)(?! Missing script)", "error Command failed", "info Visit https://yarnpkg",
            "\\W*ELIFECYCLE", "\\[nodemon] ", "make(\\[\\d+])?: \\*\\*\\*", "(Aborted|Segmentation fault)( \\(core dumped\\))?$",
            "Traceback \\(most recent", "During handling of the above", "The above exception was",
            "gunicorn\\.errors\\.HaltServer",
            "\\[.*] \\[\\d+] \\[[A-Z]+] (Worker|Shutting down|Reason: Worker)", "ERROR: +Application startup failed",
            "goroutine \\d+ ", "created by ", "[\\w./*()\\[\\]-]+\\((0x|\\{|\\.\\.\\.|\\))[^=]*$", "\\[signal SIG",
            "exit status \\d+$",
            "stack backtrace:", "note: .*RUST_BACKTRACE", "BEGIN failed--", "Compilation failed in require"));
    /** How runtimes and shells begin the report of an error. */
    private static final Pattern REPORT = Pattern.compile(String.join("|",
            "[\\w.$]*(Error|Exception)( \\[\\w+])?(:|$)", "Exception in thread ", "Caused by: ", "Unhandled exception\\. ",
            "(?i:panic|fatal|fatal error|PHP Fatal error): ", "thread '.*panicked at ", "\\S+:\\d+:in [`']",
            "\\S+: .*: (command )?not found$", "npm (error|ERR!) Missing script"));
    /** The inner error of Node.js and of .NET. */
    private static final Pattern INNER = Pattern.compile("\\s+(\\[cause]:|--->) (?=[\\w.]*(Error|Exception))");
    /** The line after this one has the message. */
    private static final Pattern ANNOUNCEMENT = Pattern.compile("\\s*[~^]*\\^[~^]*$|thread '.*panicked at .*:$");
    private static final Pattern PYTHON_FRAME = Pattern.compile("  File \".*\", line \\d");
    private static final Pattern COMPLAINT = Pattern.compile("(?i)\\b(error|exception|fatal|fail(ed|ure)|cannot|can't|could not"
            + "|unable|not (found|set|defined)|no such|missing|invalid|denied|refused|required|must)\\b");
    /** It tells nothing, and may be so long that the message would be cut off. */
    private static final Pattern PREFIX = Pattern.compile("^(Caused by: |\\S+:\\d+:in [`'][^']*': |" + INNER.pattern() + ")");

    private final List<String> lines;

    /** @param lines none is blank */
    private CrashCause(List<String> lines) {
        this.lines = lines;
    }

    /** Empty if no line near the end tells of an error. */
    static Optional<String> find(List<String> lines) {
        CrashCause output = new CrashCause(lines);
        return output.ofSpringBoot().or(output::lastError).map(line -> PREFIX.matcher(line).replaceFirst("").strip());
    }

    /** The last line that is more than a stack frame or a trailer, if there is one. */
    static String lastWords(List<String> lines) {
        return lines.reversed().stream().filter(line -> !TRAILER.matcher(line).lookingAt()).findFirst()
                .orElse(lines.getLast()).strip();
    }

    /** Its report ends with advice. */
    private Optional<String> ofSpringBoot() {
        int title = lines.lastIndexOf("APPLICATION FAILED TO START");
        int heading = lines.lastIndexOf("Description:");
        boolean found = title >= 0 && title >= lines.size() - MAX_SPRING_REPORT_LINES && heading > title;
        return found ? lines.stream().skip(heading + 1L).findFirst() : Optional.empty();
    }

    private Optional<String> lastError() {
        int later = 0;
        for (int at = lines.size() - 1; at >= 0 && later < MAX_LATER_LINES; at--) {
            if (isReport(at)) {
                return Optional.of(lines.get(at));
            }
            if (isText(at)) {
                if (COMPLAINT.matcher(lines.get(at)).find()) {
                    return Optional.of(lines.get(beginningOfMessage(at)));
                }
                later++;
            }
        }
        return Optional.empty();
    }

    private int beginningOfMessage(int line) {
        for (int at = line - 1; at >= 0 && at > line - MAX_MESSAGE_LINES && isText(at); at--) {
            if (isReport(at)) {
                return at;
            }
        }
        return line;
    }

    private boolean isReport(int at) {
        String line = lines.get(at);
        return INNER.matcher(line).lookingAt() || (isText(at) && (REPORT.matcher(line).lookingAt() || isAnnounced(at)));
    }

    /** Python's errors may have any name, so they are known by the traceback before them. */
    private boolean isAnnounced(int line) {
        for (int at = line - 1; at >= 0 && isIndented(at); at--) {
            if (PYTHON_FRAME.matcher(lines.get(at)).lookingAt()) {
                return true;
            }
        }
        return line > 0 && ANNOUNCEMENT.matcher(lines.get(line - 1)).matches();
    }

    private boolean isText(int at) {
        return !isIndented(at) && !TRAILER.matcher(lines.get(at)).lookingAt();
    }

    private boolean isIndented(int at) {
        return lines.get(at).startsWith("  ") || lines.get(at).startsWith("\t");
    }
}
