package io.lazuli.spec.conf;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.ConfigFactory;
import io.lazuli.kernel.SettingsException;
import io.lazuli.kernel.SettingsReader;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class HeapConfTest {

    private static final SettingsReader SILENT = new SettingsReader(ConfigFactory.empty());
    private static final SettingsReader WITH_MEMORY = new SettingsReader(ConfigFactory.parseString("memory = 512 MiB"));

    @Test
    void aDefaultHeapIsLoweredToFitAndNeverRaised() {
        assertEquals(List.of(512, 16, 64, 384, 512),
                IntStream.of(0, 80, 128, 512, 4_096).mapToObj(limit -> HeapConf.fitted(SILENT, 512, limit)).toList());
    }

    @Test
    void aLimitWithoutRoomBesideTheHeapIsRefusedWithTheLeastThatWorks() {
        assertEquals(512, HeapConf.fitted(WITH_MEMORY, 512, 576));
        String given = assertThrows(SettingsException.class, () -> HeapConf.fitted(WITH_MEMORY, 512, 512)).getMessage();
        assertTrue(given.contains("resources.memory") && given.contains("at least 576 MiB"), given);
        assertThrows(SettingsException.class, () -> HeapConf.fitted(SILENT, 128, 79));
    }
}
