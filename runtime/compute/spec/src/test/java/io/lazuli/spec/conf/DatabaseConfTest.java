package io.lazuli.spec.conf;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.spec.role.DatabaseAccess;
import io.lazuli.spec.role.DatabaseRef;
import io.lazuli.spec.role.DatabaseVariables;
import io.lazuli.testsupport.TestSeed;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** From the key {@code databases} to the variables of a role. */
class DatabaseConfTest {

    private static List<String> names(String top, Map<String, Map<String, String>> keys) throws InvalidPackageException {
        return ServiceConf.parse("roles.web { kind = web, command = [serve] }\n" + top,
                        new ServiceConf.DefaultCode(Optional.empty(), false), keys)
                .roles().getFirst().options().databases().stream().map(DatabaseRef::name).toList();
    }

    @Test
    void aKeyThatIsSetByHandReplacesTheListInAnyOfItsSpellings() throws InvalidPackageException {
        Random random = new Random(TestSeed.get());
        for (int round = 0; round < 50; round++) {
            List<String> wanted = random.ints(random.nextInt(9), 0, 99).distinct().mapToObj(number -> "a-" + number).toList();
            String text = wanted.stream().map(name -> random.nextBoolean() ? name : '"' + name + '"')
                    .collect(Collectors.joining(random.nextBoolean() ? "," : " , "));
            assertEquals(wanted, names("databases = [" + text + "]", Map.of()));
            assertEquals(wanted,
                    names("databases = [old]", Map.of("*", Map.of("databases", random.nextBoolean() ? text : "[" + text + "]"))));
        }
    }

    @Test
    void aBindingLeadsOneOfTheNamesToAnotherDatabase() throws InvalidPackageException {
        assertEquals(List.of("a", "c"), names("databases = [a, b]", Map.of("*", Map.of("database.b", "c"))));
        assertEquals(List.of("b"), names("", Map.of("*", Map.of("databases", "a", "database.a", "b"))));
        Map.of("database.c", "a", "database.a", "Not", "database.", "a").forEach((key, database) -> {
            String message = assertThrows(InvalidPackageException.class,
                    () -> names("databases = [a, b]", Map.of("*", Map.of(key, database)))).getMessage();
            assertTrue(message.contains(key.equals("database.a") ? "not 'Not'" : "databases are [a, b]"), message);
        });
    }

    @Test
    void aLoginFollowsTheNameOfItsDatabaseAndOutlivesABinding() throws InvalidPackageException {
        assertEquals(List.of("a.app", "b"), names("databases = [a.app, b]", Map.of()));
        assertEquals(List.of("a.app"), names("databases = [a]", Map.of("*", Map.of("database.a", "a.app"))));
        assertEquals(List.of("b.app"), names("databases = [a.app]", Map.of("*", Map.of("database.a", "b"))));
        assertEquals(List.of("b.other"), names("databases = [a.app]", Map.of("*", Map.of("database.a", "b.other"))));
        assertEquals(DatabaseVariables.names(List.of(DatabaseRef.unpinned("a")), Set.of()),
                DatabaseVariables.names(List.of(DatabaseRef.unpinned("a.app")), Set.of()));
    }

    @Test
    void aRefusalNamesItsCause() {
        Map.of("databases = [Shop]", "not 'Shop'", "databases = [a, a]", "twice", "databases = [a-b, a_b]", "same variables",
                "databases = [a, b, c, d, e, f, g, h, i]", "at most 8", "roles.web.databases = [a]", "at the top",
                "databases = [a, a.app]", "'a' twice", "databases = [a.]", "not 'a.'", "databases = [a.b.c]", "not 'a.b.c'",
                "databases { a = b }", "databases").forEach((top, cause) -> {
                    String message = assertThrows(InvalidPackageException.class, () -> names(top, Map.of())).getMessage();
                    assertTrue(message.contains(cause), message);
                });
    }

    @Test
    void theFirstDatabaseGetsTheCommonNamesAndOwnSettingsWin() {
        Map<String, String> variables = DatabaseVariables.of(List.of(
                new DatabaseAccess("shop", "::1", 7, "shop_a", "a b/+", Map.of("sslmode", "require")),
                new DatabaseAccess("old-logs", "edge", 7, "old-logs_b", "word", Map.of())),
                Set.of("PGUSER", "spring.datasource.url"));
        assertEquals("postgresql://shop_a:a%20b%2F%2B@[::1]:7/shop?sslmode=require", variables.get("DATABASE_URL"));
        assertEquals("require", variables.get("PGSSLMODE"));
        assertEquals("jdbc:postgresql://edge:7/old-logs?password=word&user=old-logs_b", variables.get("OLD_LOGS_JDBC_URL"));
        assertFalse(variables.containsKey("PGUSER") || variables.containsKey("SPRING_DATASOURCE_URL"));
    }
}
