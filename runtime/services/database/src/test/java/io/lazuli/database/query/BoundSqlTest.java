package io.lazuli.database.query;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.api.ApiException;
import io.lazuli.api.database.QueryApi.Parameter;
import io.lazuli.api.database.QueryApi.Query;
import io.lazuli.testsupport.TestSeed;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class BoundSqlTest {

    private static final long SEED = TestSeed.get();
    private static final List<Parameter> DECLARED = List.of(new Parameter("a", "text", "'"), new Parameter("ab", "date", null));

    /** Pieces of SQL, each with what it becomes. */
    private static final List<Map.Entry<String, String>> PIECES = List.of(
            Map.entry(":a", "$1"), Map.entry(":ab::text", "$2::text"), Map.entry("x=:a", "x=$1"), Map.entry("(:a,:a)", "($1,$1)"),
            Map.entry("array[:a, :ab]", "array[$1, $2]"), Map.entry("x[:a : :ab]", "x[$1 : $2]"), Map.entry("j ? :a", "j ? $1"),
            same("x::a"), same("x :: a"), same("x[1:a]"), same("x[lo:ab]"), same("x[:hi]"), same("x[f(1):a]"),
            same("':a;'"), same("'it''s :a'"), same("'\\'"), same("e'\\' :a'"), same("\":a\"\";\""), same("$$ :a; $$"),
            same("$t$ $$ :a $t$"), same("-- :a; '\n"), same("/* /* :a */ ; :a */"), same("f(a := 1)"),
            same("é$1"), same("'k':a"), same("j ?| k ?& l"));

    private static Map.Entry<String, String> same(String sql) {
        return Map.entry(sql, sql);
    }

    private static void refused(String cause, String sql, Parameter... parameters) {
        ApiException error = assertThrows(ApiException.class, () -> BoundSql.of(new Query(sql, Arrays.asList(parameters))));
        assertTrue(error.getMessage().contains(cause), error.getMessage());
    }

    @Test
    void onlyParametersAreReplaced() {
        Random random = new Random(SEED);
        for (int round = 0; round < 2_000; round++) {
            StringBuilder sql = new StringBuilder("/**/ SELECT");
            StringBuilder expected = new StringBuilder(sql);
            random.ints(random.nextInt(8), 0, PIECES.size()).mapToObj(PIECES::get).forEach(piece -> {
                sql.append(' ').append(piece.getKey());
                expected.append(' ').append(piece.getValue());
            });
            assertEquals(expected + "; -- end", BoundSql.of(new Query(sql + "; -- end", DECLARED)).text(),
                    "-Dlazuli.seed=" + SEED);
        }
    }

    @Test
    void anyTextIsTakenOrRefusedWithAMessage() {
        Random random = new Random(SEED);
        String alphabet = ":a$'\"e\\[];-/* \n\0é";
        for (int round = 0; round < 5_000; round++) {
            StringBuilder sql = new StringBuilder("select ");
            random.ints(random.nextInt(12), 0, alphabet.length()).forEach(index -> sql.append(alphabet.charAt(index)));
            try {
                assertEquals(sql.length(), BoundSql.of(new Query(sql.toString(), DECLARED)).text().length(), sql::toString);
            } catch (ApiException e) {
                assertEquals("InvalidQuery", e.code(), sql::toString);
            }
        }
        String wide = "select e'" + "\\'x".repeat(150_000) + "', $$$" + " y".repeat(100_000) + "$$";
        assertEquals(wide, BoundSql.of(new Query(wide, List.of())).text());
    }

    @Test
    void whatIsNoSingleReadingStatementIsRefusedWithItsCause() {
        refused("no statement", " -- nothing\n;");
        refused("one statement", "select 1; commit");
        for (String sql : List.of("commit", "set role x", "do $$ $$", "copy t to stdout", "call p()", "delete from t")) {
            refused("only reads", sql);
        }
        refused("has :b, but no such parameter", "select :b");
        refused("as :name", "select $1");
        refused("has no end", "select /*");
        refused("NUL", "select '\0'");
    }

    @Test
    void parametersNeedANameAndAKnownType() {
        refused("name of a parameter", "select", new Parameter("1a", "text", ""));
        refused("name of a parameter", "select", (Parameter) null);
        refused("declared twice", "select", DECLARED.getFirst(), DECLARED.getFirst());
        refused("one of bigint, boolean", "select", new Parameter("a", "int); drop table t", ""));
    }
}
