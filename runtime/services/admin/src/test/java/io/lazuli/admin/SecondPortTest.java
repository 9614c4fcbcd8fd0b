package io.lazuli.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.typesafe.config.ConfigFactory;
import java.util.List;
import org.junit.jupiter.api.Test;

/** When a node opens a second port of the management API for browsers. */
class SecondPortTest {

    @Test
    void onlyThePortThatBrowsersRefuseGetsOne() {
        assertEquals(10_081, consolePort("ports.admin = 10080"));
        assertEquals(10_081, consolePort("ports.console = 10081"));
        assertEquals(0, consolePort("ports.admin = 10180"));
    }

    @Test
    void itGivesWayToConfiguredPorts() {
        for (String name : List.of("blob", "gateway", "shared-gateway", "metrics")) {
            assertEquals(0, consolePort("ports." + name + " = 10081"), name);
        }
    }

    @Test
    void itCanBeTurnedOff() {
        assertEquals(0, consolePort("admin.second-port = false"));
    }

    private static int consolePort(String keys) {
        return NodeAdmin.CONSOLE.number(ConfigFactory.parseString("lazuli { " + keys + " }")
                .withFallback(ConfigFactory.defaultReference()));
    }
}
