package io.lazuli.database.query;

import io.lazuli.api.ApiException;
import io.lazuli.api.database.QueryApi.Parameter;
import io.lazuli.api.database.QueryApi.Query;
import io.lazuli.api.database.SqlTokens;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * One statement as the server gets it: each {@code :name} has become {@code $1} and so on, and the values travel apart. Its
 * refusals are there to tell the cause. What keeps a query from writing is its login and its transaction.
 *
 * @param selects false for {@code EXPLAIN} and {@code SHOW}
 */
record BoundSql(String text, List<Parameter> parameters, boolean selects) {

    private static final int MAX_PARAMETERS = 100;
    private static final Pattern NAME = Pattern.compile("[A-Za-z_]\\w{0,62}");
    private static final Pattern NAME_START = Pattern.compile("[A-Za-z_]");
    private static final Pattern OPERAND_END = Pattern.compile("[\\w\\P{ASCII}$)\\]'\"]");
    private static final Set<String> SELECTING = Set.of("select", "with", "values", "table", "(");
    private static final Set<String> TELLING = Set.of("explain", "show");

    /** A statement of the cloud, whose parameters are texts. */
    static BoundSql own(String text, String... values) {
        return new BoundSql(text, Stream.of(values).map(value -> new Parameter("", "text", value)).toList(), true);
    }

    /** @throws ApiException if it is not one statement that reads, or if its parameters are not as they must be */
    static BoundSql of(Query query) {
        List<String> names = names(query.parameters());
        String sql = query.sql();
        SqlTokens tokens = new SqlTokens(sql, BoundSql::invalid);
        StringBuilder text = new StringBuilder();
        String verb = "";
        int copied = 0;
        int brackets = 0;
        while (tokens.hasNext()) {
            int start = tokens.position();
            String token = tokens.next();
            if (token.equals(";")) {
                requireEnd(tokens);
                break;
            }
            verb = verb.isEmpty() ? token.toLowerCase(Locale.ROOT) : verb;
            brackets += token.equals("[") ? 1 : token.equals("]") ? -1 : 0;
            if (token.equals(":") && sql.startsWith(":", start + 1)) {
                tokens.next();
            } else if (token.equals(":") && isAt(NAME_START, sql, start + 1) && !isAt(OPERAND_END, sql, start - 1)) {
                String name = tokens.next();
                if (names.contains(name)) {
                    text.append(sql, copied, start).append('$').append(names.indexOf(name) + 1);
                    copied = tokens.position();
                } else if (brackets <= 0) {
                    throw invalid("the SQL has :" + name + ", but no such parameter is declared");
                }
            } else if (token.equals("$")) {
                throw invalid("the SQL has a stray $; write a parameter as :name");
            }
        }
        if (!SELECTING.contains(verb) && !TELLING.contains(verb)) {
            throw invalid(verb.isEmpty() ? "the SQL has no statement"
                    : "a query only reads, so it begins with SELECT, WITH, VALUES, TABLE, EXPLAIN or SHOW");
        }
        return new BoundSql(text.append(sql, copied, sql.length()).toString(), query.parameters(), SELECTING.contains(verb));
    }

    static ApiException invalid(String message) {
        return new ApiException(400, "InvalidQuery", message);
    }

    /** The same statement, planned and not run. The server then checks the rights to its tables too. */
    BoundSql explained() {
        if (!selects) {
            throw invalid("this must be a SELECT");
        }
        return new BoundSql("explain (costs off) " + text, parameters, false);
    }

    private static List<String> names(List<Parameter> parameters) {
        if (parameters.size() > MAX_PARAMETERS) {
            throw invalid("a query can have at most " + MAX_PARAMETERS + " parameters");
        }
        Set<String> names = new HashSet<>();
        for (Parameter parameter : parameters) {
            if (parameter == null || !NAME.matcher(parameter.name()).matches()) {
                throw invalid("the name of a parameter must have 1 to 63 characters: letters, digits and _, with no digit first");
            }
            if (!names.add(parameter.name())) {
                throw invalid("the parameter '" + parameter.name() + "' is declared twice");
            }
            if (!Types.OF_PARAMETERS.containsKey(parameter.type())) {
                throw invalid("the type of the parameter '" + parameter.name() + "' must be one of "
                        + String.join(", ", Types.OF_PARAMETERS.keySet()));
            }
        }
        return parameters.stream().map(Parameter::name).toList();
    }

    private static void requireEnd(SqlTokens tokens) {
        while (tokens.hasNext()) {
            if (!tokens.next().equals(";")) {
                throw invalid("a query is one statement, but the SQL goes on after a semicolon");
            }
        }
    }

    private static boolean isAt(Pattern character, String sql, int index) {
        return index >= 0 && index < sql.length() && character.matcher(sql.substring(index, index + 1)).matches();
    }
}
