package io.lazuli.host;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.ConfigFactory;
import java.util.List;
import org.junit.jupiter.api.Test;

class SandboxSettingsTest {

    @Test
    void furtherDisksAreHiddenFromSandboxes() {
        SandboxSettings settings = SandboxSettings.of(ConfigFactory.parseString("""
                lazuli.node.disks = ["/opt/disk-2", "/srv/disk 3"]
                """).withFallback(ConfigFactory.load()));

        assertTrue(settings.hidden().containsAll(List.of("/opt/disk-2", "/srv/disk 3")), settings.hidden().toString());
    }
}
