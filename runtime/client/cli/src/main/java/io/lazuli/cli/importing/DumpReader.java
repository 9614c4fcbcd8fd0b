package io.lazuli.cli.importing;

import io.lazuli.cli.importing.DumpStatement.Word;
import io.lazuli.cli.terminal.CliException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.IntPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Cuts a script of any length into statements, lines for psql, and the data of COPY. It refuses one that is cut off. */
final class DumpReader {

    static final int MAX_STATEMENT_CHARS = 16 << 20;

    private static final int MAX_WORDS = 200;
    private static final int BUFFER_CHARS = 64 << 10;
    private static final int END = -1;
    private static final Pattern FRAME = Pattern.compile("-- PostgreSQL database (?:cluster )?dump( complete)?\\s*");
    private static final String CUT_OFF = "the dump is cut off: ";

    private final ImportText source;
    private final BooleanSupplier standardStrings;
    private final char[] buffer = new char[BUFFER_CHARS];
    private int at;
    private int filled;
    private long line = 1;
    private long firstLine;
    private int openDumps;
    private StringBuilder text = new StringBuilder();
    private boolean atRowStart;
    private boolean inData;

    /** @param standardStrings whether a backslash means nothing in an ordinary text now */
    DumpReader(ImportText source, BooleanSupplier standardStrings) {
        this.source = source;
        this.standardStrings = standardStrings;
    }

    /** Empty at the end of a whole script. */
    Optional<DumpStatement> next() throws IOException {
        do {
            text = new StringBuilder();
            firstLine = line;
        } while (takeGap() || takeIf(';'));
        if (peek(0) == END) {
            if (openDumps > 0) {
                throw new CliException(CUT_OFF + "its last comment, 'PostgreSQL database dump complete', is missing");
            }
            return Optional.empty();
        }
        if (peek(0) == '\\') {
            takeWhile(c -> c != '\n');
            return Optional.of(new DumpStatement(firstLine, text.toString().strip(), List.of(new Word("\\", 0, 1))));
        }
        return Optional.of(statement());
    }

    /** Rules have semicolons within parentheses, and functions within their bodies. */
    private DumpStatement statement() throws IOException {
        List<Word> words = new ArrayList<>();
        String previous = "";
        int depth = 0;
        boolean inBody = false;
        while (peek(0) != ';' || depth > 0 || inBody) {
            if (takeGap()) {
                continue;
            }
            int start = text.length();
            String shape = token();
            if (depth <= 0 && words.size() < MAX_WORDS) {
                words.add(new Word(shape, start, text.length()));
            }
            switch (shape) {
                case "(" -> depth++;
                case ")" -> depth--;
                case "ATOMIC" -> inBody |= depth == 0 && previous.equals("BEGIN") && words.getFirst().shape().equals("CREATE");
                case "END" -> inBody &= !previous.equals(";") && !previous.equals("ATOMIC");
                case "\\" -> throw new CliException("line " + line + " has a command for psql, and import runs none");
                default -> { }
            }
            previous = shape;
        }
        DumpStatement statement = new DumpStatement(firstLine, text.toString(), words);
        text = new StringBuilder();
        at++;
        return statement;
    }

    /** Returns its shape. */
    private String token() throws IOException {
        int start = text.length();
        char first = take();
        if (first == '\'' || first == '"') {
            takeQuoted(first, first == '\'' && !standardStrings.getAsBoolean());
        } else if ((first == 'e' || first == 'E') && takeIf('\'')) {
            takeQuoted('\'', true);
            return "'";
        } else if (first == '$' && !Character.isDigit(peek(0))) {
            takeWhile(DumpReader::isOfWord);
            if (takeIf('$')) {
                takeThrough(text.substring(start));
                return "'";
            }
        } else if (isOfWord(first)) {
            takeWhile(c -> isOfWord(c) || c == '$');
            return text.substring(start).toUpperCase(Locale.ROOT);
        }
        return String.valueOf(first);
    }

    private static boolean isOfWord(int c) {
        return c == '_' || c > Byte.MAX_VALUE || Character.isLetterOrDigit(c);
    }

    private void takeQuoted(char quote, boolean escapes) throws IOException {
        for (char c = take(); c != quote || takeIf(quote); c = take()) {
            if (escapes && c == '\\') {
                take();
            }
        }
    }

    private void takeThrough(String tag) throws IOException {
        int body = text.length();
        while (take() != '$' || text.length() - tag.length() < body || text.indexOf(tag, text.length() - tag.length()) < 0) {
            takeWhile(c -> c != '$');
        }
    }

    /** Takes some white space or one comment. */
    private boolean takeGap() throws IOException {
        int c = peek(0);
        if (c == '-' && peek(1) == '-') {
            boolean alone = text.isEmpty();
            takeWhile(next -> next != '\n' && next != '\r');
            Matcher frame = FRAME.matcher(text);
            if (alone && frame.matches()) {
                openDumps = frame.group(1) == null ? openDumps + 1 : Math.max(0, openDumps - 1);
            }
        } else if (c == '/' && peek(1) == '*') {
            int depth = 0;
            do {
                char taken = take();
                depth += taken == '/' && takeIf('*') ? 1 : taken == '*' && takeIf('/') ? -1 : 0;
            } while (depth > 0);
        } else if (c == ' ' || c >= '\t' && c <= '\r') {
            take();
        } else {
            return false;
        }
        return true;
    }

    /** Goes to the data that follow the statement just read, and returns their first line. */
    long beginData() throws IOException {
        takeWhile(c -> c != '\n');
        if (!text.toString().strip().matches("(--.*)?")) {
            throw new CliException("line " + line + " goes on after COPY, whose data begin in the next line");
        }
        take();
        inData = true;
        atRowStart = true;
        return line;
    }

    /** The next part of the data, which may end within a row. It is empty after the last one. */
    String data() throws IOException {
        StringBuilder part = new StringBuilder();
        while (!endsData() && (part.length() < BUFFER_CHARS || Character.isHighSurrogate(part.charAt(part.length() - 1)))) {
            if (peek(0) == END) {
                throw new CliException(CUT_OFF + "the data of COPY in line " + firstLine + " have no end");
            }
            int start = at;
            char c;
            do {
                c = advance();
            } while (c != '\n' && at < filled);
            part.append(buffer, start, at - start);
            atRowStart = c == '\n';
        }
        return part.toString();
    }

    /** Whether no data are left. It takes the mark of their end. */
    boolean endsData() throws IOException {
        if (inData && atRowStart && peek(0) == '\\' && peek(1) == '.' && (peek(2) == '\n' || peek(2) == '\r' || peek(2) == END)) {
            at += 2;
            inData = false;
        }
        return !inData;
    }

    private void takeWhile(IntPredicate fits) throws IOException {
        while (peek(0) != END && fits.test(peek(0))) {
            take();
        }
    }

    private boolean takeIf(char wanted) throws IOException {
        return peek(0) == wanted && take() == wanted;
    }

    private char take() throws IOException {
        if (peek(0) == END) {
            throw new CliException(CUT_OFF + "what begins in line " + firstLine + " has no end");
        }
        if (text.length() == MAX_STATEMENT_CHARS) {
            throw new CliException("the statement in line " + firstLine + " has more than " + (MAX_STATEMENT_CHARS >> 20)
                    + " MiB; make the dump without --inserts");
        }
        char c = advance();
        text.append(c);
        return c;
    }

    private char advance() {
        char c = buffer[at++];
        if (c == 0) {
            throw source.noText(line);
        }
        line += c == '\n' ? 1 : 0;
        return c;
    }

    private int peek(int ahead) throws IOException {
        while (at + ahead >= filled) {
            System.arraycopy(buffer, at, buffer, 0, filled - at);
            filled -= at;
            at = 0;
            int count = source.reader().read(buffer, filled, buffer.length - filled);
            if (count < 0) {
                return END;
            }
            filled += count;
        }
        return buffer[at + ahead];
    }
}
