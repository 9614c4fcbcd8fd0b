package io.lazuli.cli.database;

import io.lazuli.api.database.SqlTokens;
import io.lazuli.cli.terminal.CliException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Cuts a script into its statements. The JDBC driver cannot do that behind a function with {@code BEGIN ATOMIC}. */
final class SqlScript {

    private final SqlTokens tokens;

    private SqlScript(String text) {
        tokens = new SqlTokens(text, CliException::new);
    }

    /** @throws CliException if it has no statement, or needs psql */
    static List<SqlStatement> split(String text) {
        SqlScript script = new SqlScript(text);
        List<SqlStatement> statements = new ArrayList<>();
        while (script.tokens.hasNext()) {
            int start = script.tokens.position();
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
        while (tokens.hasNext()) {
            String token = token();
            if (token.equals(";") && depth <= 0 && !inBody) {
                return tokens.position() - 1;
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
        return tokens.position();
    }

    private String token() {
        return tokens.next().toUpperCase(Locale.ROOT);
    }
}
