package io.lazuli.database.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.testsupport.TestSeed;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SearchPathTest {

    private static final long SEED = TestSeed.get();
    private static final String EMPTYING = "SELECT pg_catalog.set_config('search_path', '', false);\n";
    private static final String LETTERS = "aB\"'\\, ;\nü";

    @Test
    void aDatabaseWithoutAPathHasTheDefault() {
        assertEquals(List.of("pg_catalog", "shop_owner", "public", "tools"),
                SearchPath.of(archive("CREATE EXTENSION IF NOT EXISTS \"uuid-ossp\" WITH SCHEMA tools;\n"), "shop_owner"));
    }

    @Test
    void anyNamesAreReadAndAnArchiveMayBeCutAnywhere() {
        Random random = new Random(SEED);
        for (int round = 0; round < 500; round++) {
            List<String> own = Stream.generate(() -> name(random)).limit(1 + random.nextInt(3)).toList();
            String ofExtension = name(random);
            byte[] archive = archive(EMPTYING, "ALTER DATABASE \"a-b\" SET work_mem TO '1MB';\nALTER DATABASE \"a-b\" SET"
                    + " search_path TO " + own.stream().map(name -> "'" + name.replace("'", "''") + "'")
                    .collect(Collectors.joining(", ")) + ";\n",
                    "CREATE EXTENSION IF NOT EXISTS unaccent WITH SCHEMA " + Sql.identifier(ofExtension) + ";\n");
            assertEquals(Stream.of(List.of("pg_catalog"), own, List.of(ofExtension)).flatMap(List::stream).distinct().toList(),
                    SearchPath.of(archive, "owner"), "-Dlazuli.seed=" + SEED);
            byte[] cut = Arrays.copyOf(archive, random.nextInt(archive.length));
            assertEquals("pg_catalog", SearchPath.of(cut, "owner").getFirst(), "-Dlazuli.seed=" + SEED);
        }
    }

    private static String name(Random random) {
        return random.ints(1 + random.nextInt(6), 0, LETTERS.length()).mapToObj(at -> LETTERS.substring(at, at + 1))
                .collect(Collectors.joining());
    }

    private static byte[] archive(String... statements) {
        return Stream.of(statements).map("\0*\0\0\0"::concat).collect(Collectors.joining("", "PGDMP", ""))
                .getBytes(StandardCharsets.UTF_8);
    }
}
