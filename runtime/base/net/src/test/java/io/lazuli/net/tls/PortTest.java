package io.lazuli.net.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.lazuli.kernel.SettingsException;
import io.lazuli.kernel.ports.Port;
import org.junit.jupiter.api.Test;

class PortTest {

    private static final Port NEW = Port.http("toy", 10_003, Port.Numbering.PLANNED);

    @Test
    void aPortThatAReleasedFileLacksFollowsTheOffsetOfTheOthers() {
        assertEquals("http://host:10503", PortAddresses.own(NEW, "host", ports("queue = 10501")));
    }

    @Test
    void itsKeyDecidesWhereItIsSet() {
        assertEquals(7, NEW.number(ports("queue = 10501, toy = 7")));
    }

    @Test
    void anOffsetThatLeadsToNoPortAsksForTheKey() {
        String message = assertThrows(SettingsException.class, () -> NEW.number(ports("queue = 65535"))).getMessage();
        assertTrue(message.contains("lazuli.ports.toy"), message);
    }

    private static Config ports(String keys) {
        return ConfigFactory.parseString("lazuli.ports {" + keys + "}");
    }
}
