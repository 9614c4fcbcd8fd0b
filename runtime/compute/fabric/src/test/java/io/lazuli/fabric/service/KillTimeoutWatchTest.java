package io.lazuli.fabric.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.lazuli.kernel.NodeWarnings;
import io.lazuli.kernel.files.StoppingFile;
import io.lazuli.spec.conf.PackageLimits;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.role.Isolation;
import io.lazuli.spec.role.RoleKind;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class KillTimeoutWatchTest {

    private final NodeWarnings warnings = new NodeWarnings();

    @Test
    void itWarnsWhileAProgramRunsWhoseStopTimeoutDoesNotFit() {
        KillTimeoutWatch watch = new KillTimeoutWatch(150_000, warnings, spec -> () -> { });
        watch.started(program(90_000));
        assertEquals(List.of(), warnings.current());

        Runnable first = watch.started(program(120_000));
        Runnable second = watch.started(program(120_000));
        first.run();
        first.run();
        assertTrue(warnings.current().getFirst().startsWith("db/main/0 may not get its stop-timeout of 120 s"));
        second.run();
        assertEquals(List.of(), warnings.current());
    }

    @Test
    void theLongestStopTimeoutFitsTheShippedUnitAndANodeWithoutAManager() {
        for (long killTimeoutMillis : List.of(0L, 800_000L, StoppingFile.MAX_MILLIS)) {
            new KillTimeoutWatch(killTimeoutMillis, warnings, spec -> () -> { })
                    .started(program(PackageLimits.MAX_STOP_TIMEOUT_MILLIS));
        }
        assertEquals(List.of(), warnings.current());
    }

    @Test
    void aUnitThatNamesNoTimeoutIsTakenForAnEarlierOne() {
        Map<String, String> unit = Map.of("SYSTEMD_EXEC_PID", "7");
        assertEquals(150_000, KillTimeoutWatch.timeoutMillis(setting("0"), unit, 7));
        assertEquals(800_000, KillTimeoutWatch.timeoutMillis(setting("800s"), unit, 7));
        assertEquals(0, KillTimeoutWatch.timeoutMillis(setting("0"), unit, 8));
    }

    private static Config setting(String value) {
        return ConfigFactory.parseString("lazuli.host.kill-timeout = " + value);
    }

    private static InstanceSpec program(long stopTimeoutMillis) {
        return new InstanceSpec(new InstanceKey("db", "main", 0), 1, "digest", RoleKind.WORKER, "", Isolation.PROCESS, Map.of(),
                stopTimeoutMillis, 1);
    }
}
