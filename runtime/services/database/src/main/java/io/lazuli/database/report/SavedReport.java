package io.lazuli.database.report;

import io.lazuli.api.ApiException;
import io.lazuli.api.database.QueryApi;
import io.lazuli.api.database.ReportApi;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * One report. This is a stored form. Pure. Refusals are {@link ApiException}s.
 *
 * @param schedule null if it has none
 */
record SavedReport(String name, String sql, String description, List<Parameter> parameters, String savedBy, long savedMillis,
        Schedule schedule) {

    static final int MAX_PARAMETERS = 20;
    /** Of a description, and of a value that is stored. */
    static final int MAX_TEXT_CHARS = 1_000;

    /** @param defaultValue null if it has none */
    record Parameter(String name, String type, String defaultValue, boolean optional) {}

    /** It checks the sizes. Only the database can check the SQL and the parameters. */
    static SavedReport of(String name, ReportApi.Definition given, String savedBy, long nowMillis) {
        if (given.sql().isBlank() || given.sql().length() > ReportApi.MAX_SQL_CHARS) {
            throw ApiException.invalid("a report needs 'sql' of at most " + ReportApi.MAX_SQL_CHARS + " characters");
        }
        if (given.parameters().size() > MAX_PARAMETERS || given.parameters().stream().anyMatch(Objects::isNull)) {
            throw ApiException.invalid("a report has at most " + MAX_PARAMETERS + " parameters, and each is an object");
        }
        requireShort("a description", given.description());
        given.parameters().forEach(one -> requireShort("a default", one.defaultValue()));
        return new SavedReport(name, given.sql(), given.description(), given.parameters().stream()
                .map(one -> new Parameter(one.name(), one.type(), one.defaultValue(), one.optional())).toList(),
                savedBy, nowMillis, null);
    }

    static void requireShort(String what, String textOrNull) {
        if (textOrNull != null && textOrNull.length() > MAX_TEXT_CHARS) {
            throw ApiException.invalid(what + " can have at most " + MAX_TEXT_CHARS + " characters");
        }
    }

    Optional<Schedule> scheduled() {
        return Optional.ofNullable(schedule);
    }

    /** @param next null for none */
    SavedReport with(Schedule next) {
        return new SavedReport(name, sql, description, parameters, savedBy, savedMillis, next);
    }

    /** With the defaults, and NULL for the other parameters. */
    QueryApi.Query draft() {
        return new QueryApi.Query(
                sql, parameters.stream().map(one -> new QueryApi.Parameter(one.name(), one.type(), one.defaultValue())).toList());
    }

    /** @param values by the names of parameters; one that is null counts as not given */
    QueryApi.Query query(Map<String, String> values) {
        List<String> names = parameters.stream().map(Parameter::name).toList();
        if (!names.containsAll(values.keySet())) {
            throw ApiException.invalid("report '" + name + "' has no parameter " + values.keySet().stream()
                    .filter(given -> !names.contains(given)).sorted().collect(Collectors.joining("', '", "'", "'"))
                    + "; it has " + (names.isEmpty() ? "none" : String.join(", ", names)));
        }
        return new QueryApi.Query(sql, parameters.stream().map(one -> bound(one, values.get(one.name()))).toList());
    }

    private QueryApi.Parameter bound(Parameter parameter, String givenOrNull) {
        String value = givenOrNull == null ? parameter.defaultValue() : givenOrNull;
        if (value == null && !parameter.optional()) {
            throw ApiException.invalid("report '" + name + "' needs a value for its parameter '" + parameter.name() + "'");
        }
        return new QueryApi.Parameter(parameter.name(), parameter.type(), value);
    }
}
