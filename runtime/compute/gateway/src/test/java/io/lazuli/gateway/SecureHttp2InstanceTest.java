package io.lazuli.gateway;

import io.lazuli.net.tls.TlsMode;
import io.lazuli.testsupport.Area;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** The same promises with TLS to the client, and a relay before the instances. */
@Tag(Area.GATEWAY)
class SecureHttp2InstanceTest extends Http2InstanceTest {

    @BeforeEach
    void useTls(@TempDir Path directory) throws Exception {
        secure(directory, TlsMode.OPTIONAL);
    }
}
