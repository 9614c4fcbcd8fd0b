package io.lazuli.gateway;

import io.lazuli.net.tls.TlsMode;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** The same promises for instances behind the relay of another node. */
class RelayedPortTest extends PrivatePortTest {

    @BeforeEach
    void useRelay(@TempDir Path directory) throws Exception {
        secure(directory, TlsMode.OPTIONAL);
    }
}
