package io.lazuli.systemtest.api;

import io.lazuli.api.Download;
import io.lazuli.api.database.QueryApi;
import io.lazuli.database.query.Queries;
import io.lazuli.database.query.QueryRoutes;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/** Each database has the table {@code orders}, and each query gives two of its rows and is cut off. */
final class ScriptedQueries {

    private static final QueryApi.CutOff CUT_OFF =
            new QueryApi.CutOff("rows", "The result is cut off after 2 rows: it has more.");

    private ScriptedQueries() {}

    static QueryRoutes routes(Script script) {
        return new QueryRoutes(script.fake(Queries.class, Map.<String, Object>of(
                "run", (Script.Reply) given -> result(((QueryApi.Query) given[1]).sql()),
                "download", (Script.Reply) given -> file(given[3] + ".csv"))),
                (database, by, limit) -> new QueryApi.Statements(
                        List.of(new QueryApi.Statement("select $1", 4, 10, 2.5, 7, 4)), "node-2", ""), Runnable::run);
    }

    private static QueryApi.Result result(String sql) {
        if (sql.contains("pg_attribute")) {
            return result(null, List.of(Arrays.asList("id", "bigint", "t", "1", "", "")));
        }
        return sql.contains("pg_class") ? result(null, List.of(List.of("public", "orders", "table", "3", "8192", "")))
                : result(CUT_OFF, List.of(List.of("9007199254740993"), Arrays.asList((String) null)));
    }

    private static QueryApi.Result result(QueryApi.CutOff cutOff, List<List<String>> rows) {
        return new QueryApi.Result(List.of(new QueryApi.Column("id", "bigint", "number")), rows, cutOff, "node-1", true, 3);
    }

    private static Download file(String name) throws IOException {
        FileChannel content = FileChannel.open(Files.writeString(Files.createTempFile("result", ""), "id\r\n1\r\n2\r\n"),
                StandardOpenOption.DELETE_ON_CLOSE);
        return new Download(name, "text/csv; charset=utf-8", content, content.size(), CUT_OFF.message(), content);
    }
}
