package io.lazuli.database.query;

import io.lazuli.api.ApiException;
import io.lazuli.api.database.QueryApi.Browse;
import io.lazuli.api.database.QueryApi.Parameter;
import io.lazuli.api.database.QueryApi.Query;
import io.lazuli.api.database.QueryApi.Result;
import io.lazuli.api.database.QueryApi.RowPage;
import io.lazuli.api.database.QueryApi.Table;
import io.lazuli.api.database.QueryApi.TableColumn;
import io.lazuli.api.database.QueryApi.TableColumns;
import io.lazuli.api.database.QueryApi.Tables;
import io.lazuli.database.routes.DatabaseOperations.Named;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Shows tables, columns and rows, by queries like any other. All methods block. */
record TableBrowser(Queries queries) {

    private static final String OF_USERS =
            " relkind in ('r', 'p', 'v', 'm', 'f') and nspname !~ '^pg_' and nspname <> 'information_schema' ";

    /** The exact size of a table would wait for whoever has locked it. */
    private static final String TABLES = """
            select nspname, relname,
                   case relkind when 'r' then 'table' when 'p' then 'partitioned table' when 'v' then 'view'
                                when 'm' then 'materialized view' else 'foreign table' end,
                   reltuples::bigint,
                   coalesce(case when c.oid in (select relation from pg_locks where mode = 'AccessExclusiveLock')
                                      then greatest(relpages, 0) * current_setting('block_size')::bigint
                                 when relkind = 'p' then (select sum(pg_total_relation_size(relid)) from pg_partition_tree(c.oid))
                                 else pg_total_relation_size(c.oid) end, 0),
                   left(coalesce(obj_description(c.oid, 'pg_class'), ''), 1000)
            from pg_class c join pg_namespace n on n.oid = relnamespace
            where""" + OF_USERS + "order by 1, 2";

    /** A table without columns gives one row of NULLs. */
    private static final String COLUMNS = """
            select attname, format_type(atttypid, atttypmod), attnotnull, array_position(conkey, attnum),
                   left(coalesce(pg_get_expr(adbin, adrelid), ''), 1000), left(coalesce(col_description(c.oid, attnum), ''), 1000)
            from pg_class c join pg_namespace n on n.oid = relnamespace
                 left join pg_attribute on attrelid = c.oid and attnum > 0 and not attisdropped
                 left join pg_attrdef on adrelid = c.oid and adnum = attnum
                 left join pg_constraint on conrelid = c.oid and contype = 'p'
            where nspname = :schema and relname = :table and""" + OF_USERS + "order by attnum";

    /** @param placeInKey from 1; 0 if it is no part of the primary key */
    private record Described(TableColumn column, int placeInKey) {}

    Tables tables(Named database) {
        Result result = queries.run(database, new Query(TABLES, List.of()), Integer.MAX_VALUE);
        return new Tables(result.rows().stream().map(row -> new Table(row.get(0), row.get(1), row.get(2),
                Long.parseLong(row.get(3)), Long.parseLong(row.get(4)), row.get(5))).toList(), result.cutOff());
    }

    TableColumns columns(Named database, String schema, String table) {
        return new TableColumns(describe(database, schema, table).stream().map(Described::column).toList());
    }

    /** A row that is too large for a page of its own is skipped, so that the next can be reached. */
    RowPage rows(Named database, Browse page) {
        List<Described> columns = describe(database, page.schema(), page.table());
        if (!page.orderBy().isEmpty() && columns.stream().noneMatch(each -> each.column().name().equals(page.orderBy()))) {
            throw ApiException.invalid("the table has no column '" + page.orderBy() + "'");
        }
        Stream<String> key = columns.stream().filter(each -> each.placeInKey() > 0)
                .sorted(Comparator.comparingInt(Described::placeInKey)).map(each -> each.column().name());
        String order = Stream.concat(Stream.of(page.orderBy()).filter(name -> !name.isEmpty()), key)
                .map(name -> quoted(name) + (page.descending() ? " desc" : "")).collect(Collectors.joining(", "));
        Result result = queries.run(database, new Query("select * from " + quoted(page.schema()) + "." + quoted(page.table())
                + (order.isEmpty() ? "" : " order by " + order) + " limit " + (page.limit() + 1) + " offset " + page.offset(),
                List.of()), page.limit());
        if (result.cutOff() == null) {
            return new RowPage(result, null);
        }
        Result shown = result.rows().size() < page.limit() ? result
                : new Result(result.columns(), result.rows(), null, result.node(), result.standby(), result.tookMillis());
        return new RowPage(shown, page.offset() + Math.max(1, result.rows().size()));
    }

    private List<Described> describe(Named database, String schema, String table) {
        Result result = queries.run(database, new Query(COLUMNS,
                List.of(new Parameter("schema", "text", schema), new Parameter("table", "text", table))), Integer.MAX_VALUE);
        if (result.cutOff() != null) {
            throw BoundSql.invalid("the columns of the table cannot be listed. " + result.cutOff().message());
        } else if (result.rows().isEmpty()) {
            throw new ApiException(404, "TableNotFound", "there is no table " + quoted(schema) + "." + quoted(table));
        }
        return result.rows().stream().filter(row -> row.getFirst() != null).map(row -> new Described(
                new TableColumn(row.get(0), row.get(1), row.get(2).equals("f"), row.get(3) != null, row.get(4), row.get(5)),
                row.get(3) == null ? 0 : Integer.parseInt(row.get(3)))).toList();
    }

    private static String quoted(String name) {
        return '"' + name.replace("\"", "\"\"") + '"';
    }
}
