package io.lazuli.database.query;

import io.lazuli.api.database.QueryApi.Column;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.postgresql.core.Oid;

/** The types of PostgreSQL that queries tell apart, by their fixed numbers. */
final class Types {

    static final SortedMap<String, Integer> OF_PARAMETERS = new TreeMap<>(Map.of(
            "text", Oid.TEXT, "integer", Oid.INT4, "bigint", Oid.INT8, "numeric", Oid.NUMERIC, "boolean", Oid.BOOL,
            "date", Oid.DATE, "timestamp", Oid.TIMESTAMP, "timestamptz", Oid.TIMESTAMPTZ, "interval", Oid.INTERVAL,
            "uuid", Oid.UUID));

    private Types() {}

    /** The server describes a column of a domain by the domain's base type. */
    static String kind(int oid) {
        return switch (oid) {
            case Oid.INT2, Oid.INT4, Oid.INT8, Oid.OID, Oid.FLOAT4, Oid.FLOAT8, Oid.NUMERIC -> Column.NUMBER;
            case Oid.DATE, Oid.TIMESTAMP, Oid.TIMESTAMPTZ -> Column.TIME;
            case Oid.BOOL -> Column.BOOLEAN;
            default -> Column.TEXT;
        };
    }
}
