package io.lazuli.host.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RoleHostExitTest {

    private final RoleHostExit exit = new RoleHostExit(65_536, 65_664);

    @Test
    void anExitCodeIsNotTakenAsProofOfASignal() {
        assertEquals("the role host ended with code 137, by SIGKILL or by its own exit", exit.describe(137, ""));
        assertEquals("the role host exited with code 180", exit.describe(180, ""));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Java heap space: failed reallocation of scalar replaced objects | raise 'memory' in service.conf, now 65536 MiB
            Compressed class space                                          | lazuli.host.role-host.jvm-options
            """)
    void causeAndKeyFitTheColumnOfPs(String lacking, String key) {
        String shown = "%.79s".formatted(exit.describe(3, lacking));
        assertTrue(shown.startsWith("out of memory") && shown.contains(key), shown);
    }
}
