package io.lazuli.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.typesafe.config.ConfigFactory;
import io.lazuli.kernel.HostPort;
import io.lazuli.net.relay.PortRelay;
import io.lazuli.net.tls.TlsSettings;
import io.lazuli.spec.instance.InstanceState;
import io.lazuli.spec.web.Exposure;
import io.lazuli.spec.web.RelayAccess;
import io.lazuli.spec.web.WebInstance;
import io.lazuli.testsupport.Area;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** The same promises for images on another node, without TLS between the two. */
@Tag(Area.CONTAINERS)
@EnabledOnOs(OS.LINUX)
class PlainRelayTest extends PrivatePortTest {

    private static final String KEY = "k".repeat(PortRelay.KEY_BYTES);

    private HostPort relay;

    @BeforeEach
    void useRelay() throws Exception {
        Vertx loops = NativeLoops.create(1);
        closedLater(() -> NativeLoops.close(loops));
        relay = new HostPort(LOOPBACK, reservePort());
        await(PortRelay.plain("images", loops, KEY, TlsSettings.of(ConfigFactory.defaultReference()).limits(), relay, sandboxes)
                .listen());
    }

    @Override
    WebInstance listed(Origin origin, InstanceState state, Exposure exposure) {
        return super.listed(origin, state, exposure).behind(new RelayAccess("node-2", relay.toString(), KEY));
    }

    @Test
    void aWrongKeyReachesNoImageAndTheOwnNodeNeedsNone() throws Exception {
        start("instance-wait = 0, connect-timeout = 2m", TCP);
        String wrong = KEY.substring(1) + "x";
        list(TCP, ready(first, TCP).behind(new RelayAccess("node-2", relay.toString(), wrong)));
        assertReset(call(DECLARED));

        list(TCP, ready(first, TCP).behind(new RelayAccess("node-1", relay.toString(), wrong)));
        joined(call(DECLARED), first);
    }

    @Test
    void itLeadsToNoPortOfTheMachine() throws Exception {
        Wire stranger = closedLater(new Wire(new Socket(LOOPBACK, relay.port())));

        stranger.send(ByteBuffer.allocate(Short.BYTES).putShort((short) first.ready().port()).array());

        assertEquals("", stranger.rest());
    }

    @OverProtocols
    void anAnswerThatEndsByAResetDoesNotLookWhole() throws Exception {
        start("", PUBLIC_WEB);
        Wire client = client().request("GET /");
        first.asked().send("HTTP/1.1 200 OK\n\nwhole").close();
        assertEquals("whole", client.expect(200));

        client.request("GET /");
        Wire server = first.asked().send("HTTP/1.1 200 OK\n\npart");
        client.head();
        assertEquals("part", client.chunk());
        server.reset();
        assertThrows(IOException.class, client::chunk);
    }
}
