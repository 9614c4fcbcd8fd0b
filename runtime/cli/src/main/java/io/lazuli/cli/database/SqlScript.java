package io.lazuli.cli.database;

import io.lazuli.cli.terminal.CliException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Cuts a script into its statements. The JDBC driver cannot do that behind a function with {@code BEGIN ATOMIC}. */
final class SqlScript {

    private static final Pattern GAP = Pattern.compile("(?:\\s++|--[^\\r\\n]*+)*+");
    private static final Pattern COMMENT_MARK = Pattern.compile("/\\*|\\*/");

    /** A quote without an end takes the rest, which the server then refuses. */
    private static final Pattern TOKEN = Pattern.compile("""
              [eE]' (?: [^'\\\\]++ | \\\\. | '' )*+ '?
            | ' [^']*+ '?
            | " [^"]*+ "?
            | ( \\$ (?!\\d) [\\w\\P{ASCII}]*+ \\$ ) .*? (?: \\1 | \\z )
            | [\\w\\P{ASCII}] [\\w$\\P{ASCII}]*+
            | .
            """, Pattern.COMMENTS | Pattern.DOTALL);

    private final String text;
    private int at;

    private SqlScript(String text) {
        this.text = text;
    }

    /** @throws CliException if it has no statement, or needs psql */
    static List<SqlStatement> split(String text) {
        if (text.indexOf(0) >= 0) {
            throw new CliException("SQL cannot have the character NUL");
        }
        SqlScript script = new SqlScript(text);
        List<SqlStatement> statements = new ArrayList<>();
        while (script.hasToken()) {
            int start = script.at;
            String verb = script.token();
            if (verb.equals("COPY") || verb.equals("\\")) {
                throw new CliException("nothing was run: COPY and commands with a backslash need 'lazuli database shell'");
            }
            if (!verb.equals(";")) {
                statements.add(new SqlStatement(text.substring(start, script.endOfStatement(verb)), verb));
            }
        }
        if (statements.isEmpty()) {
            throw new CliException("the SQL has no statement");
        }
        return statements;
    }

    /** Rules have semicolons within parentheses, and functions within their bodies. */
    private int endOfStatement(String verb) {
        int depth = verb.equals("(") ? 1 : 0;
        boolean inBody = false;
        String previous = verb;
        while (hasToken()) {
            String token = token();
            if (token.equals(";") && depth <= 0 && !inBody) {
                return at - 1;
            }
            switch (token) {
                case "(" -> depth++;
                case ")" -> depth--;
                case "ATOMIC" -> inBody |= verb.equals("CREATE") && previous.equals("BEGIN");
                case "END" -> inBody &= !previous.equals(";") && !previous.equals("ATOMIC");
                default -> { }
            }
            previous = token;
        }
        return at;
    }

    /** Skips white space and comments. */
    private boolean hasToken() {
        take(GAP);
        while (text.startsWith("/*", at)) {
            Matcher mark = COMMENT_MARK.matcher(text).region(at, text.length());
            int depth = 0;
            do {
                if (!mark.find()) {
                    throw new CliException("nothing was run: a comment that begins with /* has no end");
                }
                depth += mark.group().equals("/*") ? 1 : -1;
            } while (depth > 0);
            at = mark.end();
            take(GAP);
        }
        return at < text.length();
    }

    private String token() {
        return take(TOKEN).toUpperCase(Locale.ROOT);
    }

    private String take(Pattern pattern) {
        Matcher matcher = pattern.matcher(text).region(at, text.length());
        String taken = matcher.lookingAt() ? matcher.group() : "";
        at += taken.length();
        return taken;
    }
}
