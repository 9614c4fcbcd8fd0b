package io.lazuli.cli.database;

import java.util.List;
import org.postgresql.core.Oid;

/** Turns results into text, batch by batch. A value is PostgreSQL's own text, or null. */
interface RowFormat {

    record Column(String name, int typeOid) {

        boolean isNumber() {
            return switch (typeOid) {
                case Oid.INT2, Oid.INT4, Oid.INT8, Oid.OID, Oid.FLOAT4, Oid.FLOAT8, Oid.NUMERIC -> true;
                default -> false;
            };
        }
    }

    /** @param first whether the batch begins a result; only then it may be empty */
    String rows(List<Column> columns, List<List<String>> batch, boolean first);

    /** What follows the last batch of a result. */
    default String end(long rowCount) {
        return "";
    }

    /** For a statement without a result. */
    default String done(SqlStatement statement, long changedRows) {
        return "";
    }

    /** What follows the last statement. */
    default String finish() {
        return "";
    }
}
