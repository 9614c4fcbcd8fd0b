package io.lazuli.cli.importing;

import static io.lazuli.cli.importing.Samples.any;
import static io.lazuli.cli.importing.Samples.assertRefused;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.api.database.LoginApi;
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
import java.util.stream.Collectors;
import java.util.stream.Stream;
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
    private static final List<LoginApi.ExtraLogin> LOGINS = Stream.of("app", "bi")
            .map(name -> new LoginApi.ExtraLogin(name, "granted", "shop." + name, "", 1)).toList();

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
    void aListKeepsItsMappedRolesWhateverTheirNames() throws IOException {
        for (int round = 0; round < 500; round++) {
            String role = "r" + Samples.text(random, 5, "a", "B", "\"", "'", ",", "=", " to ", ";", "é", ".", "\n");
            List<String> names = Stream.generate(() -> any(random, List.of(role, role + "x", "public")))
                    .limit(1 + random.nextInt(4)).toList();
            String form = any(random, List.of("grant select (a, b), update on public.to, \"from\" to %s with grant option",
                    "revoke grant option for all on function f(int, text) from %s cascade",
                    "alter default privileges in schema a, b revoke all on tables from %s",
                    "create policy \"to\" on t as restrictive for all to %s using (a similar to 'b')"));
            DumpRoles roles = mapping(role + "=app");
            Step step = steps(
                    form.formatted(names.stream().map(SqlIdentifiers::quoted).collect(Collectors.joining(" ,"))) + ";", roles)
                    .getFirst();
            String kept = names.stream().filter(name -> !name.equals(role + "x")).distinct()
                    .map(name -> SqlIdentifiers.quoted(name.equals(role) ? "shop.app" : name)).collect(Collectors.joining(", "));
            assertEquals(kept.isEmpty() ? "" : form.formatted(kept), sent(step));
            String notes = roles.notes().toString();
            assertEquals(names.contains(role + "x"), notes.contains(SqlIdentifiers.quoted(role + "x")), notes);
            assertEquals(names.contains(role), !notes.contains("got nothing"), notes);
        }
    }

    @Test
    void withAMapTheOwnerTakesThePlaceOfGrantorsAndCreators() throws IOException {
        String script = """
                alter table t owner to boss;
                alter default privileges for role boss grant all on tables to group Web granted by boss;
                alter default privileges for role other grant all on tables to web;
                grant pg_monitor to web;
                create policy p on t to boss;
                """;
        DumpRoles roles = mapping("web=app", "boss=bi");
        assertEquals(List.of("", "alter default privileges for role CURRENT_USER grant all on tables to \"shop.app\" ",
                "alter default privileges for role other grant all on tables to \"shop.app\"", "grant pg_monitor to web",
                "create policy p on t to CURRENT_USER, \"shop.bi\""),
                steps(script, roles).stream().map(DumpTextTest::sent).toList());
        assertTrue(roles.notes().getFirst().startsWith("\"boss\" owns objects"));
        assertEquals(script.split(";\n")[1], sent(steps(script).get(1)));
    }

    @Test
    void aMapThatCannotHoldIsRefused() {
        assertRefused("'lazuli database login add shop web --access granted'", () -> mapping("a=web"));
        assertRefused("two logins", () -> mapping("a=app", "a=bi"));
        assertRefused("cannot map public", () -> mapping("public=app"));
        for (String pair : List.of("", "app", "=app", "a=")) {
            assertRefused("DUMPED=LOGIN", () -> mapping(pair));
        }
    }

    @Test
    void anyGrantOrSettingIsRewrittenOrLeftToTheServer() throws IOException {
        for (int round = 0; round < 5_000; round++) {
            String sql = any(random, List.of("grant ", "revoke ", "alter default privileges ", "create policy p ", "set ",
                    "create database ")) + Samples.text(random, 10, "on ", "to ", "from ", "for role ", "group ", "granted by ",
                    "a ", ", ", ". ", "'' ", "locale ", "= ", "local ", "synchronous_commit ");
            assertEquals(1, steps(sql + ";", mapping("a=app")).size(), sql);
        }
    }

    @Test
    void noFormOfASettingWeakensCommits() throws IOException {
        for (int round = 0; round < 500; round++) {
            boolean weak = random.nextBoolean();
            String value = any(random,
                    weak ? List.of("off", "LOCAL", "remote_write", "0", "False") : List.of("ON", "remote_apply"));
            String quote = any(random, List.of("", "'", "\""));
            String sql = random.nextInt(5) == 0 ? "SELECT pg_catalog.set_config('synchronous_commit', '" + value + "', false)"
                    : any(random, List.of("set ", "SET local ", "set Session ", "alter database \"a set\" set ",
                            "alter system set ", "alter role all set ", "ALTER USER a IN DATABASE b SET "))
                    + any(random, List.of("synchronous_commit", "SYNCHRONOUS_COMMIT", "\"Synchronous_commit\""))
                    + any(random, List.of("=", " to ", " /* a */ = ")) + quote + value + quote;
            assertEquals(weak, steps(sql + ";").getFirst() instanceof Step.Omit omit && omit.topic().contains("failover"), sql);
        }
    }

    @Test
    void aLocaleIsNamedIfItSortsOrMatchesOtherwise() throws IOException {
        for (List<String> sample : List.of(List.of("LOCALE = 'de_DE.utf8'", "de-DE", ""), List.of("LOCALE = 'POSIX'", "C", ""),
                List.of("LOCALE = 'C'", "C.UTF-8", "C"), List.of("LC_COLLATE = 'C' LC_CTYPE = 'en_US.UTF-8'", "C", "C.UTF-8"),
                List.of("LC_COLLATE = 'C' LC_CTYPE = 'C.utf8'", "C.UTF-8", ""), List.of("", "C", ""),
                List.of("LOCALE = 'C' ICU_LOCALE = 'sv-SE'", "de-DE", "sv-SE"))) {
            DumpStatement sql = reader("CREATE DATABASE a WITH " + sample.getFirst() + ";").next().orElseThrow();
            assertEquals(sample.getLast(), DumpLocale.differing(sql, sample.get(1)).orElse(""), sample::toString);
        }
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

    private static DumpRoles mapping(String... pairs) {
        return new DumpRoles(Set.of(), RoleMap.parse(List.of(pairs), "shop", LOGINS));
    }

    private static String sent(Step step) {
        return step instanceof Step.Run run ? run.sql() : step instanceof Step.Try attempt ? attempt.sql() : "";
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
        return steps(script, new DumpRoles(Set.of("pg_monitor"), RoleMap.NONE));
    }

    private List<Step> steps(String script, DumpRoles roles) throws IOException {
        DumpReader reader = reader(script);
        DumpRules rules = new DumpRules("shop", "C.UTF-8", roles);
        List<Step> steps = new ArrayList<>();
        for (Optional<DumpStatement> next = reader.next(); next.isPresent(); next = reader.next()) {
            steps.add(rules.of(next.get()));
        }
        return steps;
    }
}
