package io.lazuli.gateway;

import com.typesafe.config.Config;
import io.lazuli.net.tls.TlsMode;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** The same promises with TLS to the client, and a relay before the instances. */
class SecureFailoverTest extends FailoverTest {

    private SecureWay way;

    @BeforeEach
    void secure(@TempDir Path directory) throws Exception {
        way = new SecureWay(this, directory);
    }

    @Override
    GatewaySettings settings(Config config) {
        return way.settings(config, TlsMode.OPTIONAL);
    }

    @Override
    Socket connect() throws IOException {
        return way.connect();
    }

    @Override
    String instanceHost() {
        return way.instanceHost();
    }
}
