package io.lazuli.host.program;

import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Says in one line why a program has ended. */
final class ProgramExit {

    /** What HotSpot exits with and prints under {@code -XX:+ExitOnOutOfMemoryError}. Any program can exit with this code. */
    private static final int OUT_OF_MEMORY_CODE = 3;
    private static final Pattern OUT_OF_MEMORY = Pattern.compile("Terminating due to java\\.lang\\.OutOfMemoryError: (.{1,80})");
    /** The JDK and shells give a signal as this plus its number. An exit with such a code looks the same. */
    private static final int SIGNAL_BASE = 128;
    /** Those that have the same number on Linux and macOS. */
    private static final Map<Integer, String> SIGNALS = Map.of(
            1, "SIGHUP", 2, "SIGINT", 3, "SIGQUIT", 4, "SIGILL", 6, "SIGABRT", 8, "SIGFPE", 9, "SIGKILL", 11, "SIGSEGV",
            13, "SIGPIPE", 15, "SIGTERM");
    private static final Pattern STACK_FRAME = Pattern.compile("\\s+(at |\\.\\.\\. \\d)");
    private static final Pattern TERMINAL_CODE = Pattern.compile("\\e\\[[0-9;?]*[A-Za-z]|[\\p{Cc}&&[^\\t\\r\\n]]");
    private static final int MAX_LINE_CHARS = 200;

    private ProgramExit() {}

    /** @param tail the end of its output */
    static String describe(int code, String tail, int memoryMib) {
        String text = TERMINAL_CODE.matcher(tail).replaceAll("");
        Matcher outOfMemory = OUT_OF_MEMORY.matcher(text);
        if (code == OUT_OF_MEMORY_CODE && outOfMemory.find()) {
            return "the program ran out of memory (" + outOfMemory.group(1) + "); raise 'memory' in service.conf, now "
                    + memoryMib + " MiB";
        }
        List<String> lines = text.lines().filter(line -> !line.isBlank() && !STACK_FRAME.matcher(line).lookingAt()).toList();
        return how(code) + (lines.isEmpty() ? "" : "; last output: " + shorten(lines.getLast().strip()));
    }

    private static String how(int code) {
        String signal = SIGNALS.get(code - SIGNAL_BASE);
        if (signal != null) {
            return "the program ended with code " + code + ", which stands for " + signal;
        }
        return "the program exited with code " + code + (code == 0 ? ", but it must run until it is stopped" : "");
    }

    private static String shorten(String line) {
        return line.codePointCount(0, line.length()) <= MAX_LINE_CHARS
                ? line : line.substring(0, line.offsetByCodePoints(0, MAX_LINE_CHARS)) + "…";
    }
}
