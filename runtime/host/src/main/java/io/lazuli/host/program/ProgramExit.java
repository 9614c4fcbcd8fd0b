package io.lazuli.host.program;

import io.lazuli.host.Exits;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Says in one line why a program has ended. */
public final class ProgramExit {

    private static final Pattern OUT_OF_MEMORY = Pattern.compile(Pattern.quote(Exits.OUT_OF_MEMORY_WORDS) + "(.{1,80})");
    private static final Pattern STACK_FRAME = Pattern.compile("\\s+(at |\\.\\.\\. \\d)");
    private static final Pattern TERMINAL_CODE = Pattern.compile("\\e\\[[0-9;?]*[A-Za-z]|[\\p{Cc}&&[^\\t\\r\\n]]");
    private static final int MAX_LINE_CHARS = 200;

    private ProgramExit() {}

    /** @param tail the end of its output */
    public static String describe(int code, String tail, int memoryMib) {
        String text = TERMINAL_CODE.matcher(tail).replaceAll("");
        Matcher outOfMemory = OUT_OF_MEMORY.matcher(text);
        if (code == Exits.OUT_OF_MEMORY_CODE && outOfMemory.find()) {
            return Exits.outOfMemory(outOfMemory.group(1), memoryMib);
        }
        List<String> lines = text.lines().filter(line -> !line.isBlank() && !STACK_FRAME.matcher(line).lookingAt()).toList();
        return how(code) + (lines.isEmpty() ? "" : "; last output: " + shorten(lines.getLast().strip()));
    }

    private static String how(int code) {
        return "the program " + Exits.describe(code) + (code == 0 ? ", but it must run until it is stopped" : "");
    }

    private static String shorten(String line) {
        return line.codePointCount(0, line.length()) <= MAX_LINE_CHARS
                ? line : line.substring(0, line.offsetByCodePoints(0, MAX_LINE_CHARS)) + "…";
    }
}
