package io.lazuli.cli.database;

import io.lazuli.cli.terminal.CliException;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import org.postgresql.core.Parser;

/**
 * One statement of a script, as the JDBC driver tells them apart.
 *
 * @param verb its first word in upper case, or its first sign; empty if it has only comments
 */
record SqlStatement(String text, String verb) {

    private static final Pattern WORD = Pattern.compile("[A-Za-z]+|.", Pattern.DOTALL);

    /** @throws CliException if there is none, or if one needs psql */
    static List<SqlStatement> split(String script) throws SQLException {
        if (script.indexOf(0) >= 0) {
            throw new CliException("SQL cannot have the character NUL");
        }
        List<SqlStatement> statements = Parser.parseJdbcSql(script, true, false, true, false, false).stream()
                .map(query -> query.nativeSql.stripLeading()).map(text -> new SqlStatement(text, verbOf(text)))
                .filter(statement -> !statement.verb.isEmpty()).toList();
        if (statements.isEmpty()) {
            throw new CliException("the SQL has no statement");
        }
        if (statements.stream().anyMatch(statement -> statement.verb.equals("COPY") || statement.verb.equals("\\"))) {
            throw new CliException("nothing was run: COPY and commands with a backslash need 'lazuli database shell'");
        }
        return statements;
    }

    boolean changesRows() {
        return Set.of("INSERT", "UPDATE", "DELETE", "MERGE").contains(verb);
    }

    /** All of these can run within a transaction, unlike VACUUM. */
    boolean mayReturnManyRows() {
        return changesRows() || Set.of("SELECT", "WITH", "TABLE", "VALUES", "EXECUTE", "(").contains(verb);
    }

    private static String verbOf(String text) {
        char[] chars = text.toCharArray();
        int at = 0;
        while (at < chars.length) {
            if (text.startsWith("--", at)) {
                at = Parser.parseLineComment(chars, at);
            } else if (text.startsWith("/*", at)) {
                at = Parser.parseBlockComment(chars, at);
                if (at >= chars.length) {
                    throw new CliException("nothing was run: a comment that begins with /* has no end");
                }
            } else if (!Character.isWhitespace(chars[at])) {
                return WORD.matcher(text.substring(at)).results().findFirst().orElseThrow().group().toUpperCase(Locale.ROOT);
            }
            at++;
        }
        return "";
    }
}
