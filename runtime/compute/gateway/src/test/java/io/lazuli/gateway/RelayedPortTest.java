package io.lazuli.gateway;

import io.lazuli.net.tls.TlsMode;
import io.lazuli.spec.instance.InstanceState;
import io.lazuli.spec.web.WebInstance;
import io.lazuli.testsupport.Area;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The same promises for instances behind the relay of another node. */
@Tag(Area.NETWORKS)
@EnabledOnOs(OS.LINUX)
class RelayedPortTest extends PrivatePortTest {

    @BeforeEach
    void useRelay(@TempDir Path directory) throws Exception {
        secure(directory, TlsMode.OPTIONAL);
    }

    @Test
    void aSilentNodeDoesNotDelayTheWayToASuccessor() throws Exception {
        start("", TCP);
        String silentRelay = LOOPBACK + ":" + second.ready().port();
        list(TCP, at(1, new WebInstance(first.ready().key(), silentRelay, 1, InstanceState.READY, ""), TCP));
        Wire client = call(DECLARED);
        second.accept();
        list(TCP, ready(first, TCP));
        joined(client, first);
    }
}
