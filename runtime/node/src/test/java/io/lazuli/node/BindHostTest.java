package io.lazuli.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.ConfigFactory;
import io.lazuli.kernel.SettingsException;
import org.junit.jupiter.api.Test;

class BindHostTest {
    @Test
    void aNodeBindsToItsAnnouncedAddressByDefault() {
        assertEquals("127.0.0.2", settings("node.host = \"127.0.0.2\"").bindHost());
    }

    @Test
    void theBindAddressIsNotAnnounced() {
        NodeSettings settings = settings("mode = production, node { host = pod, bind-host = \"0.0.0.0\" }");
        assertEquals("0.0.0.0", settings.bindHost());
        assertEquals("pod", settings.clusterAddress().host());
        assertEquals("pod", settings.roleEndpoints().queues().getFirst().host());
    }

    @Test
    void theWellKnownKeyIsNotOfferedToOtherMachines() {
        SettingsException refused = assertThrows(SettingsException.class, () -> settings("node.bind-host = \"0.0.0.0\""));
        assertTrue(refused.getMessage().contains("lazuli.node.bind-host"), refused.getMessage());
    }

    private static NodeSettings settings(String keys) {
        return NodeSettings.of(ConfigFactory.parseString("lazuli { node.data-dir = data, " + keys + " }")
                .withFallback(ConfigFactory.defaultReference()));
    }
}
