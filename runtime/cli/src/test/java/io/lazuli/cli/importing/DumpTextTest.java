package io.lazuli.cli.importing;

import static io.lazuli.cli.importing.Samples.any;
import static io.lazuli.cli.importing.Samples.assertRefused;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Console;
import java.io.ByteArrayInputStream;
import java.io.FilterReader;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How the script of a dump is cut, and what becomes of its statements. */
class DumpTextTest {

    private static final String BEGINNING = "--\n-- PostgreSQL database dump\n";
    private static final String END = "-- PostgreSQL database dump complete";
    private static final List<String> STATEMENTS = List.of("select ';', \"a;\"\"b\"", "select E'\\';\n\\! a'", "select '\\'",
            "do $x$ begin; $$; \n" + END + "\n$y$ end $x$", "select $$$a$$, $1, a$b$", "select e'a''\\';', 1 as e", "vacuum",
            "create rule r as on insert to t do (select 1; select 2)", "select 1 /* ; /* ' */ */ - -- ;\n 2", "select $$$$",
            "create function f() returns int begin atomic select 1; select case when true then 2 end; end");

    private final Random random = Samples.seeded();

    @Test
    void statementsAndDataComeOutAsTheyWentInWithTheirLines() throws IOException {
        for (int round = 0; round < 500; round++) {
            List<String> expected = new ArrayList<>();
            assertEquals(expected, read(script(expected)));
        }
    }

    @Test
    void aDumpThatIsCutAnywhereIsRefused() {
        for (int round = 0; round < 500; round++) {
            String script = script(new ArrayList<>());
            String cut = script.substring(0, random.nextInt(BEGINNING.length(), script.length()));
            assertThrows(CliException.class, () -> read(cut), cut);
        }
    }

    @Test
    void anyTextIsReadOrRefusedWithAMessage() throws IOException {
        for (int round = 0; round < 3_000; round++) {
            try {
                steps(Samples.text(random, 12, "alter ", "create ", "database ", "policy ", "schema ", "set ", "to ", "owner ",
                        "a ", ";", ";", ",", "(", ")", "'", "\"", "$", "\\", "\n", "--", "/*", "\0", "é"));
            } catch (CliException e) {
                assertTrue(e.getMessage().contains("line "), e.getMessage());
            }
        }
    }

    @Test
    void dataOfAnyLengthComeInPartsButAStatementHasALimit() throws IOException {
        String row = "a😀".repeat(100_000) + "\n";
        DumpReader reader = reader("copy t from stdin;\n" + row + "\\.\n");
        reader.next();
        reader.beginData();
        int bytes = 0;
        for (String part = reader.data(); !part.isEmpty(); part = reader.data()) {
            assertTrue(part.length() < row.length() / 2);
            bytes += part.getBytes(StandardCharsets.UTF_8).length;
        }
        assertEquals(row.getBytes(StandardCharsets.UTF_8).length, bytes);
        assertRefused("line 2 has more than", () -> read("\nselect '" + "a".repeat(DumpReader.MAX_STATEMENT_CHARS) + "';"));
    }

    @Test
    void onlyTheHarmlessCommandsOfPsqlPass() throws IOException {
        assertEquals(Set.of(new Step.Omit("")), Set.copyOf(steps("""
                \\restrict aB1
                \\unrestrict aB1
                \\encoding SQL_ASCII
                \\connect -reuse-previous=on "dbname='my shop'"
                """)));
        for (String command : List.of("\\! true", "\\copy t from program 'true'", "\\i other.sql", "\\o out", "\\set a `true`",
                "\\connect `true`", "\\restrict a \\! true", "select 1 \\gexec", "\\connect a \\! true", "\\connect a",
                "copy t from program 'true';", "copy t to stdout;", "rollback;")) {
            assertRefused("line 2", () -> steps("create table t ();\n" + command + "\n"));
        }
    }

    @Test
    void namesAndTextsAreNotTakenForKeywords() throws IOException {
        for (String sql : List.of("alter table t rename owner to boss", "comment on table t is ' OWNER TO a'",
                "alter table t add a int, owner to b", "create table \"on database\" ()", "rollback to a")) {
            assertEquals(List.of(new Step.Run(sql)), steps(sql + ";"));
        }
        assertInstanceOf(Step.Omit.class, steps("alter table public.rename owner to a;").getFirst());
    }

    @Test
    void onlyAStatementThatDropsOneThingMayMissIt() throws IOException {
        for (String sql : List.of("alter table t add column c int, drop constraint gone", "drop table a, missing",
                "alter table t add c int, alter gone drop default", "drop extension citext, missing")) {
            assertEquals(List.of(new Step.Run(sql)), steps(sql + ";"));
        }
        for (String sql : List.of("drop function f(int, text)", "drop table \"a,b\"", "alter table only t drop constraint c")) {
            assertInstanceOf(Step.Try.class, steps(sql + ";").getFirst(), sql);
        }
    }

    @Test
    void aPolicyKeepsTheRolesThatExistAndTheOwner() throws IOException {
        List<Step> steps = steps("""
                alter table t owner to "App";
                create policy p on t to gone, "App", pg_monitor using (a similar to 'b');
                create policy q on t to gone using (true);
                """);
        assertEquals(new Step.Run("create policy p on t to CURRENT_USER, \"pg_monitor\" using (a similar to 'b')"), steps.get(1));
        assertInstanceOf(Step.Omit.class, steps.get(2));
    }

    @Test
    void aScriptIsReadInTheCharacterSetThatItDeclares() throws IOException {
        String script = "SET client_encoding = 'LATIN1';\nselect 'é';";
        for (byte[] bytes : List.of(script.getBytes(StandardCharsets.ISO_8859_1), script.getBytes(StandardCharsets.UTF_16))) {
            assertEquals("2 select 'é'", read(decoding(bytes)).getLast());
        }
        assertRefused("line 2 has", () -> read(decoding(script.replace("LATIN1", "UTF8").getBytes(StandardCharsets.ISO_8859_1))));
    }

    @Test
    void aDataFileThatIsCutIsFoundInEachCompression(@TempDir Path directory) throws IOException {
        PrintStream nowhere = new PrintStream(OutputStream.nullOutputStream());
        Console console = new Console(nowhere, nowhere, false, 80);
        // Each has the row "a" and the end of COPY.
        for (Map.Entry<String, String> sample : Map.of("1.dat", "610a5c2e0a0a",
                "1.dat.gz", "1f8b08000000000000034be48ad1e3e2020099bfe89106000000",
                "1.dat.lz4", "04224d1860408206000080610a5c2e0a0a00000000",
                "1.dat.zst", "28b52ffd0058310000610a5c2e0a0a").entrySet()) {
            byte[] whole = HexFormat.of().parseHex(sample.getValue());
            Path file = Files.write(directory.resolve(sample.getKey()), whole);
            ArchiveCheck.ofDirectory(directory, console);
            for (int length = 0; length < whole.length; length++) {
                Files.write(file, Arrays.copyOf(whole, length));
                assertRefused(sample.getKey(), () -> ArchiveCheck.ofDirectory(directory, console));
            }
            Files.delete(file);
        }
    }

    private String script(List<String> expected) {
        StringBuilder script = new StringBuilder(BEGINNING);
        for (int i = random.nextInt(6); i >= 0; i--) {
            script.append(any(random, List.of("", " ", "\r\n", ";", "-- it's; so\n", "/* a; /* b */ ' */")));
            long line = script.chars().filter(c -> c == '\n').count() + 1;
            if (random.nextInt(3) == 0) {
                String data = Samples.text(random, 6, "a\\.\n", "\\\\.\n", "\n", "';\t😀\r\n", "\\N\t\\! a\n", END + "\n");
                script.append("copy t from stdin;\n").append(data).append(any(random, List.of("\\.\n", "\\.\r\n")));
                expected.addAll(List.of(line + " copy t from stdin", (line + 1) + " " + data));
            } else {
                String statement = any(random, STATEMENTS);
                script.append(statement).append(';');
                expected.add(line + " " + statement);
            }
        }
        return script + END;
    }

    private static DumpReader decoding(byte[] bytes) throws IOException {
        return new DumpReader(ImportText.ofScript(new ByteArrayInputStream(bytes), Optional.empty()), () -> true);
    }

    /** It gets a short text in very small parts. */
    private DumpReader reader(String script) {
        return new DumpReader(new ImportText(new FilterReader(new StringReader(script)) {
            @Override
            public int read(char[] chars, int offset, int length) throws IOException {
                return super.read(chars, offset, script.length() > 10_000 ? length : 1 + random.nextInt(5));
            }
        }, StandardCharsets.UTF_8), () -> true);
    }

    private List<String> read(String script) throws IOException {
        return read(reader(script));
    }

    private static List<String> read(DumpReader reader) throws IOException {
        List<String> found = new ArrayList<>();
        for (Optional<DumpStatement> next = reader.next(); next.isPresent(); next = reader.next()) {
            found.add(next.get().line() + " " + next.get().text());
            if (next.get().shape().startsWith("COPY")) {
                found.add(reader.beginData() + " " + reader.data());
            }
        }
        return found;
    }

    private List<Step> steps(String script) throws IOException {
        DumpReader reader = reader(script);
        DumpRules rules = new DumpRules("shop", Set.of("pg_monitor"));
        List<Step> steps = new ArrayList<>();
        for (Optional<DumpStatement> next = reader.next(); next.isPresent(); next = reader.next()) {
            steps.add(rules.of(next.get()));
        }
        return steps;
    }
}
