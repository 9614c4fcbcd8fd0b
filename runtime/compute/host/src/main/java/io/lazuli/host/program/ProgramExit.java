package io.lazuli.host.program;

import io.lazuli.spec.agent.Exits;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Says in one line why a program has ended. */
public final class ProgramExit {

    private static final Pattern OUT_OF_MEMORY = Pattern.compile(Pattern.quote(Exits.OUT_OF_MEMORY_WORDS) + "(.{1,80})");
    private static final Pattern TERMINAL_CODE = Pattern.compile("\\e\\[[0-9;?]*[A-Za-z]|[\\p{Cc}&&[^\\t\\r\\n]]");
    private static final int MAX_LINE_CHARS = 200;
    /** Of one line. This bounds the work of the patterns. */
    private static final int MAX_READ_CHARS = 1_000;
    /** By SIGKILL or SIGTERM. No error in the output is the cause of that. */
    private static final Set<Integer> KILLED_FROM_OUTSIDE = Set.of(137, 143);

    private ProgramExit() {}

    /** @param tail the end of its output */
    public static String describe(int code, String tail, int memoryMib) {
        String text = TERMINAL_CODE.matcher(tail).replaceAll("");
        Matcher outOfMemory = OUT_OF_MEMORY.matcher(text);
        if (code == Exits.OUT_OF_MEMORY_CODE && outOfMemory.find()) {
            return Exits.outOfMemory(outOfMemory.group(1), memoryMib);
        }
        List<String> lines = text.lines().filter(line -> !line.isBlank())
                .map(line -> shorten(line.stripTrailing(), MAX_READ_CHARS)).toList();
        if (lines.isEmpty()) {
            return how(code);
        }
        String last = lines.getLast().strip();
        Optional<String> cause = KILLED_FROM_OUTSIDE.contains(code) ? Optional.empty() : CrashCause.find(lines);
        return how(code) + cause.filter(line -> !line.equals(last)).map(line -> "; cause: " + shorten(line, MAX_LINE_CHARS))
                .orElseGet(() -> "; last output: " + shorten(CrashCause.lastWords(lines), MAX_LINE_CHARS));
    }

    private static String how(int code) {
        return "the program " + Exits.describe(code) + (code == 0 ? ", but it must run until it is stopped" : "");
    }

    private static String shorten(String line, int maxChars) {
        return line.codePointCount(0, line.length()) <= maxChars
                ? line : line.substring(0, line.offsetByCodePoints(0, maxChars)) + "…";
    }
}
