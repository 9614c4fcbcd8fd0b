package io.lazuli.cli.terminal;

import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.util.regex.Pattern;

/**
 * Where the command line writes: results to standard output, progress to standard error. On a terminal progress
 * overwrites one line; elsewhere (a file, a CI log) it is a line of its own every now and then.
 */
public final class Console {

    /** Elsewhere than on a terminal, no more than one line of progress in this time. */
    private static final long QUIET_NANOS = 2_000_000_000L;
    private static final String ERASE_LINE = "\r\u001b[K";
    private static final Pattern HIGH_CONTROL = Pattern.compile("[\\x7f-\\x9f]");
    private static final Pattern CONTROL = Pattern.compile("[\\p{Cc}&&[^\n]]");

    private final InputStream in;
    private final PrintStream out;
    private final PrintStream err;
    private final boolean terminal;
    private final int columns;
    private String shown = "";
    private long shownNanos;

    /** @param terminal whether both streams are shown on a terminal; @param columns how wide that is */
    public Console(PrintStream out, PrintStream err, boolean terminal, int columns) {
        this(InputStream.nullInputStream(), out, err, terminal, columns);
    }

    /** The same for a command that has a standard input. */
    public Console(InputStream in, PrintStream out, PrintStream err, boolean terminal, int columns) {
        this.in = in;
        this.out = out;
        this.err = err;
        this.terminal = terminal;
        this.columns = columns;
    }

    /** The same text without characters that a terminal would obey: names and messages may be anybody's. Keeps line ends. */
    public static String plain(String text) {
        return CONTROL.matcher(text).replaceAll(" ");
    }

    /** The same JSON, with escapes also for the control characters that JSON allows. */
    public static String plainJson(String json) {
        return HIGH_CONTROL.matcher(json).replaceAll(found -> "\\\\u%04X".formatted((int) found.group().charAt(0)));
    }

    /** It neither reads nor waits, because the input may be that of the caller's loop. */
    public boolean hasWaitingInput() {
        try {
            return in.available() > 0;
        } catch (IOException closed) {
            return false;
        }
    }

    /** Whether a result could not be written, as to a full disk or a closed pipe. */
    public boolean hasLostOutput() {
        return out.checkError();
    }

    /** Whether the character set of standard output has all of the text. It prints a question mark for what it lacks. */
    public boolean canPrint(String text) {
        return out.charset().newEncoder().canEncode(text);
    }

    /** Standard output, for a library that prints by itself. */
    public PrintWriter writer() {
        return new PrintWriter(out, true, out.charset());
    }

    /** One that writes results to standard error too, for what is told beside JSON. */
    public Console besideResults() {
        return new Console(err, err, terminal, columns);
    }

    public synchronized void print(String text) {
        clearProgress();
        out.println(text);
        out.flush();
    }

    /** Text without a line end, as it comes from a log. */
    public synchronized void printRaw(String text) {
        clearProgress();
        out.print(text);
        out.flush();
    }

    /** A file as it is, whatever the character set of standard output. */
    public synchronized void printBytes(InputStream bytes) throws IOException {
        clearProgress();
        bytes.transferTo(out);
        out.flush();
    }

    /** A line for people that is no part of the result. */
    public synchronized void note(String text) {
        clearProgress();
        err.println(plain(text));
        err.flush();
    }

    public synchronized void progress(String text) {
        if (text.equals(shown)) {
            return;
        }
        if (terminal) {
            err.print(ERASE_LINE + fitting(plain(text)));
        } else if (shown.isEmpty() || System.nanoTime() - shownNanos > QUIET_NANOS) {
            err.println(plain(text));
        } else {
            return;
        }
        err.flush();
        shown = text;
        shownNanos = System.nanoTime();
    }

    /** A progress line that wraps could not be overwritten. */
    private String fitting(String text) {
        return text.length() < columns ? text : text.substring(0, columns - 2) + "…";
    }

    public synchronized void clearProgress() {
        if (terminal && !shown.isEmpty()) {
            err.print(ERASE_LINE);
            err.flush();
        }
        shown = "";
    }

    public boolean isTerminal() {
        return terminal;
    }

    public String bold(String text) {
        return styled("1", text);
    }

    public String green(String text) {
        return styled("32", text);
    }

    public String red(String text) {
        return styled("31", text);
    }

    public String dim(String text) {
        return styled("2", text);
    }

    private String styled(String code, String text) {
        return terminal ? "\u001b[" + code + "m" + text + "\u001b[0m" : text;
    }
}
