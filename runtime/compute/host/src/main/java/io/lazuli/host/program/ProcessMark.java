package io.lazuli.host.program;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Marks the processes of one run. The mark is their limit of file locks, which Linux does not enforce. Children inherit it, and
 * it outlasts {@code setsid}, a double fork, {@code env -i} and a changed process title.
 *
 * @param value the upper half names the node's data directory, and the lower half the run
 */
record ProcessMark(long value) {

    private static final String LIMIT = "Max file locks";
    private static final Pattern LINE = Pattern.compile(LIMIT + " +([0-9]{1,18}) ");
    /** The value has at most 18 digits, and is far above any limit that a person would set. */
    private static final int NODE_BIT = 1 << 26;

    static ProcessMark of(int node, int run) {
        return new ProcessMark((long) (NODE_BIT | (node & (NODE_BIT - 1))) << Integer.SIZE | Integer.toUnsignedLong(run));
    }

    /** Empty if the process has none or is gone. Blocks. */
    static Optional<ProcessMark> read(Path process) {
        try {
            return LINE.matcher(Files.readString(process.resolve("limits"))).results().findFirst()
                    .map(line -> new ProcessMark(Long.parseLong(line.group(1))));
        } catch (IOException gone) {
            return Optional.empty();
        }
    }

    boolean isOfNode(int node) {
        return equals(of(node, (int) value));
    }

    /** The line that marks a shell. Shells differ in the option's name. */
    String command() {
        return "{ ulimit -S -x " + value + " || ulimit -S -w " + value + "; } 2>/dev/null\n";
    }

    /** What {@code grep} finds in the limits of a marked process. */
    String pattern() {
        return "^" + LIMIT + " *" + value + " ";
    }
}
