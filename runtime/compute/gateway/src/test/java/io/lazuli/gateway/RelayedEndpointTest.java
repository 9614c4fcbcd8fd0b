package io.lazuli.gateway;

import io.lazuli.net.tls.TlsMode;
import io.lazuli.testsupport.Area;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The same promises for an image on another node, with TLS between the two. */
@Tag(Area.NETWORKS)
@EnabledOnOs(OS.LINUX)
class RelayedEndpointTest extends EndpointTest {

    @BeforeEach
    void useRelay(@TempDir Path directory) throws Exception {
        secure(directory, TlsMode.OPTIONAL);
    }
}
