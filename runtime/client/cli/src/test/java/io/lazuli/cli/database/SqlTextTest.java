package io.lazuli.cli.database;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.lazuli.api.ApiJson;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Console;
import io.lazuli.testsupport.TestSeed;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.postgresql.core.Oid;

/** How {@code lazuli database query} reads scripts and writes rows. */
class SqlTextTest {

    @Test
    void aScriptIsCutOnlyBetweenItsStatements() {
        Random random = seeded();
        List<String> samples = List.of("select ';', \"a;b\"", "select E'\\';'", "do $x$ begin; $$; end $x$", "vacuum",
                "select '{}'::jsonb ? 'a'", "select '\\'", "create rule r as on insert to t do (select 1; select 2)", "begin",
                "create function f() returns int begin atomic select 1; select case when true then 2 end; end", "end",
                "select E'a''\\';'", "select 1 as begin, 2 as case", "select a$b$ from t");
        List<String> gaps = List.of("", " ", "\r\n", "-- it's; so\n", "/* a; /* b */ ' */");
        for (int round = 0; round < 500; round++) {
            List<String> chosen = random.ints(1 + random.nextInt(5), 0, samples.size()).mapToObj(samples::get).toList();
            String script = chosen.stream().map(sql -> gaps.get(random.nextInt(gaps.size())) + sql)
                    .collect(Collectors.joining(";", "", random.nextBoolean() ? ";; -- end" : ""));
            List<SqlStatement> found = SqlScript.split(script);
            assertEquals(chosen.stream().map(sql -> sql.replaceAll(" .*", "").toUpperCase(Locale.ROOT)).toList(),
                    found.stream().map(SqlStatement::verb).toList(), script);
            assertEquals(chosen, found.stream().map(SqlStatement::text).toList(), script);
        }
        assertEquals(2, SqlScript.split("select E'%1$s', $$%1$s$$; end".formatted("a\\n;".repeat(100_000))).size());
    }

    @Test
    void whatCannotRunIsRefusedBeforeTheFirstStatement() {
        for (String script : List.of("", " ; -- no", "select 1; \\dt", "select 1; copy t from stdin", "select 1; /* a", "a\0")) {
            assertThrows(CliException.class, () -> SqlScript.split(script), script);
        }
    }

    @Test
    void anyTextSurvivesJsonAndNoneCommandsATerminal() {
        Random random = seeded();
        for (int round = 0; round < 500; round++) {
            String text = new String(random.ints(12, 1, 200).toArray(), 0, random.nextInt(12));
            List<RowFormat.Column> columns = List.of(new RowFormat.Column(text, Oid.TEXT));
            List<List<String>> batch = List.of(List.of(text));
            JsonRows format = new JsonRows();
            String json = format.rows(columns, batch, true) + format.rows(columns, batch, false) + format.end(2);
            assertEquals(List.of(text, text), ApiJson.tree(json).findValuesAsText(text));
            String shown = json + new TableRows().rows(columns, batch, true);
            assertEquals(Console.plain(shown), shown);
        }
    }

    private static Random seeded() {
        return new Random(TestSeed.get());
    }
}
