package io.lazuli.database.query;

import io.lazuli.api.ApiException;
import io.lazuli.api.database.QueryApi.Column;
import io.lazuli.api.database.QueryApi.CutOff;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Runs a statement in one session, and counts its rows and bytes. Its transaction is never committed. */
final class QueryExecution {

    private static final String STATEMENT = "query";
    private static final String TYPE_NAMES = """
            select pg_catalog.format_type(type[1]::pg_catalog.oid, type[2]::integer)
            from pg_catalog.string_to_table($1, ',') with ordinality as given (pair, place),
                 pg_catalog.string_to_array(pair, ' ') as type
            order by place""";

    private final BoundSql sql;
    private final Limits limits;
    private final RowSink sink;
    private int rows;

    QueryExecution(BoundSql sql, Limits limits, RowSink sink) {
        this.sql = sql;
        this.limits = limits;
        this.sink = sink;
    }

    Limits limits() {
        return limits;
    }

    /** It is empty if the sink has got all rows. */
    Optional<CutOff> from(Session session) throws IOException {
        session.waitWithoutLimit();
        session.rows("begin read only");
        sink.begin(columns(session, session.prepare(STATEMENT, sql)));
        session.execute(STATEMENT, sql, limits.rows() + 1);
        long leftBytes = limits.bytes();
        boolean more = false;
        try {
            for (Optional<List<String>> row; (row = session.nextRow(Math.min(leftBytes, limits.rowBytes()))).isPresent(); ) {
                more = rows == limits.rows();
                if (!more) {
                    long costBytes = sink.costBytes(row.get(), session.rowBytes());
                    if (costBytes > leftBytes) {
                        return Optional.of(limits.byBytes(rows, leftBytes));
                    }
                    sink.add(row.get());
                    leftBytes -= costBytes;
                    rows++;
                }
            }
        } catch (Session.RowTooLargeException e) {
            return Optional.of(rows == limits.rows() ? Limits.byRows(rows) : limits.byBytes(rows, leftBytes));
        }
        session.logOut();
        return more ? Optional.of(Limits.byRows(rows)) : Optional.empty();
    }

    /** @throws ApiException if the time has run out before the first row */
    CutOff late() {
        if (rows == 0) {
            throw new ApiException(400, "QueryTimedOut", limits.tooLong() + ", so it was ended");
        }
        return limits.byTime(rows);
    }

    private static List<Column> columns(Session session, List<Session.Field> fields) throws IOException {
        List<List<String>> types = session.rows(TYPE_NAMES, fields.stream()
                .map(field -> Integer.toUnsignedString(field.typeOid()) + " " + field.typeModifier())
                .collect(Collectors.joining(",")));
        return IntStream.range(0, fields.size())
                .mapToObj(i -> new Column(fields.get(i).name(), types.get(i).getFirst(), Types.kind(fields.get(i).typeOid())))
                .toList();
    }
}
