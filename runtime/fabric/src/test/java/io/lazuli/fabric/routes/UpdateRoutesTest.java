package io.lazuli.fabric.routes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.ConfigFactory;
import io.lazuli.admin.AdminTest;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class UpdateRoutesTest extends AdminTest {

    private static final String DEPLOY = "/deployments/shop?package=" + "ab".repeat(32);

    @ParameterizedTest
    @CsvSource({"'', REFUSE", "&update=true, UPDATE", "&staged=true, STAGE"})
    void aPutUpdatesOnlyIfItSaysSo(String parameter, String ifExists) throws Exception {
        assertEquals(202, call("PUT", DEPLOY + parameter).statusCode());
        assertTrue(cloud.calls.getLast().contains(", " + ifExists + ", "), cloud.calls.toString());
    }

    @ParameterizedTest
    @ValueSource(strings = {"memory=web=512", "memory=web=1M", "pauseAfter=6", "requestId=", "minReadySeconds=-1"})
    void wrongParametersChangeNothing(String parameter) throws Exception {
        assertError(400, "InvalidRequest", call("POST", "/deployments/shop/set?" + parameter));
        assertEquals(List.of(), cloud.calls);
    }

    @Test
    void sizesMeanTheSameAsInAPackage() {
        long seed = Long.getLong("lazuli.fuzz.seed", System.nanoTime());
        System.out.println("-Dlazuli.fuzz.seed=" + seed);
        Random random = new Random(seed);
        for (String unit : List.of("m", "M", "Mi", " MiB", "MB", "g", "G", "Gi", "GiB", " GB")) {
            String size = random.nextInt(17, 64) + (random.nextBoolean() ? "" : "." + random.nextInt(100)) + unit;
            int mib = (int) (ConfigFactory.parseMap(Map.of("size", size)).getBytes("size") >> 20);
            assertEquals(Map.of("web", mib), ChangeParameters.memoryMib(List.of("web=" + size)), size);
        }
    }
}
