package io.lazuli.database.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.testsupport.TestSeed;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class OptionParsingTest {

    private static final ServerSetting.Limits LIMITS = new ServerSetting.Limits(500, 4L << 30);

    private final Random random = new Random(TestSeed.get());

    @ParameterizedTest
    @CsvSource({"C,C", "posix,C", "c.utf8,C.UTF-8", "C.UTF-8,C.UTF-8", "de-DE,de-DE", "de_de.UTF-8,de-DE", "' SV ',sv",
        "de-u-co-phonebk,de-u-co-phonebk", "fil-PH,fil-PH"})
    void localesAreTakenAsPeopleWriteThem(String written, String normal) {
        assertEquals(normal, DatabaseLocale.parse(written));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "german", "xx-YY", "de_DE.ISO-8859-1", "de DE", "--locale=C", "und"})
    void localeOfNoKnownLanguageIsRefusedByName(String written) {
        assertTrue(assertThrows(DatabaseException.class, () -> DatabaseLocale.parse(written)).getMessage().contains(written));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"Max-Connections| 200 |200", "shared_buffers|1.5 GiB|1536MB", "work_mem|64mb|64MB",
        "work_mem|1024k|1MB", "log_min_duration_statement|0.25s|250ms", "log_min_duration_statement|60000|1min",
        "log_min_duration_statement|OFF|-1", "log_min_duration_statement|0|0ms", "hot_standby_feedback|True|on"})
    void settingsAreTakenAsPeopleWriteThem(String key, String written, String normal) {
        assertEquals(normal, ServerSetting.of(key).normalized(written, LIMITS));
    }

    @ParameterizedTest
    @CsvSource({"max_connections,501,limits.connections", "shared_buffers,5GB,4GB", "shared_buffers,256,unit",
        "work_mem,1kB,64kB", "log_lock_waits,maybe,on or off", "fsync,off,not among"})
    void settingBeyondTheListOrTheLimitsIsRefusedWithItsCause(String key, String written, String cause) {
        String message =
                assertThrows(DatabaseException.class, () -> ServerSetting.of(key).normalized(written, LIMITS)).getMessage();
        assertTrue(message.contains(cause), message);
    }

    @Test
    void whatIsTakenIsPlainAndStaysAsItIs() {
        List<String> parts = List.of("1", "64", "0", ".", "5", " ", "k", "MB", "g", "s", "ms", "on", "-", "'", "\n", "999999999");
        for (int round = 0; round < 20_000; round++) {
            ServerSetting setting = ServerSetting.values()[random.nextInt(ServerSetting.values().length)];
            String written = random.ints(random.nextInt(5), 0, parts.size()).mapToObj(parts::get).collect(Collectors.joining());
            String normal;
            try {
                normal = setting.normalized(written, LIMITS);
            } catch (DatabaseException refused) {
                assertTrue(refused.getMessage().startsWith(setting.key()));
                continue;
            }
            assertTrue(normal.matches("-1|on|off|\\d+[a-zA-Z]{0,3}"), normal);
            assertEquals(normal, setting.normalized(normal, LIMITS));
        }
    }
}
