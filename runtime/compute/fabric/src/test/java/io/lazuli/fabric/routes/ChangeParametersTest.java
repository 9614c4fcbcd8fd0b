package io.lazuli.fabric.routes;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.typesafe.config.ConfigFactory;
import io.lazuli.api.Range;
import io.lazuli.api.fabric.UpdateApi;
import io.lazuli.fabric.api.UpdatePolicy;
import io.lazuli.testsupport.TestSeed;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ChangeParametersTest {

    @Test
    void anUpdateCanPauseAfterEachOfItsDomains() {
        Range range = Stream.of(UpdateApi.Change.class.getRecordComponents()).filter(part -> part.getName().equals("pauseAfter"))
                .findFirst().orElseThrow().getAnnotation(Range.class);
        assertEquals(UpdatePolicy.UPDATE_DOMAINS, range.max());
    }

    @Test
    void sizesMeanTheSameAsInAPackage() {
        Random random = new Random(TestSeed.get());
        for (String unit : List.of("m", "M", "Mi", " MiB", "MB", "g", "G", "Gi", "GiB", " GB")) {
            String size = random.nextInt(17, 64) + (random.nextBoolean() ? "" : "." + random.nextInt(100)) + unit;
            int mib = (int) (ConfigFactory.parseMap(Map.of("size", size)).getBytes("size") >> 20);
            assertEquals(Map.of("web", mib), ChangeParameters.memoryMib(List.of("web=" + size)), size);
        }
    }
}
