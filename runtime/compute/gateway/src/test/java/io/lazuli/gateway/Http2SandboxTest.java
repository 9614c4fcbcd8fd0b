package io.lazuli.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.typesafe.config.ConfigFactory;
import io.lazuli.kernel.HostPort;
import io.lazuli.net.relay.PortRelay;
import io.lazuli.net.tls.TlsMode;
import io.lazuli.net.tls.TlsSettings;
import io.lazuli.spec.role.HttpProtocol;
import io.lazuli.spec.web.RelayAccess;
import io.lazuli.spec.web.WebInstance;
import io.lazuli.testsupport.Area;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Tag(Area.GATEWAY)
@EnabledOnOs(OS.LINUX)
class Http2SandboxTest extends NetworkFixture {

    enum Way { SAME_NODE, PLAIN_RELAY, TLS_RELAY }

    @ParameterizedTest
    @EnumSource
    void aServerThatSpeaksFirstIsReachedInItsOwnNetwork(Way chosen, @TempDir Path directory) throws Exception {
        if (chosen == Way.TLS_RELAY) {
            secure(directory, TlsMode.OPTIONAL);
        }
        start("", PUBLIC_WEB);
        WebInstance instance = ready(first, PUBLIC_WEB).withProtocol(HttpProtocol.HTTP2, 0);
        list(PUBLIC_WEB, chosen == Way.PLAIN_RELAY ? instance.behind(plainRelay()) : instance);

        Wire client = client().request("GET /");
        FrameWire server = FrameWire.ofInstance(first.accept());
        server.head(1);
        server.answer(1, false).data(1, "inside", true);
        assertEquals("inside", client.expect(200));

        client.request("POST /");
        server.head(3);
        server.wire.close();
        client.expect(502);
    }

    private RelayAccess plainRelay() throws Exception {
        Vertx loops = NativeLoops.create(1);
        closedLater(() -> NativeLoops.close(loops));
        HostPort relay = new HostPort(LOOPBACK, reservePort());
        String key = "k".repeat(PortRelay.KEY_BYTES);
        await(PortRelay.plain("images", loops, key, TlsSettings.of(ConfigFactory.defaultReference()).limits(), relay, sandboxes)
                .listen());
        return new RelayAccess("node-2", relay.toString(), key);
    }
}
