package io.lazuli.gateway;

import static org.junit.jupiter.api.Assertions.assertThrows;

import io.lazuli.net.listen.SandboxClients;
import io.lazuli.spec.instance.InstanceState;
import io.lazuli.spec.role.NetworkOptions;
import io.lazuli.spec.role.PublicPort;
import io.lazuli.spec.role.SignInRule;
import io.lazuli.spec.web.Exposure;
import io.lazuli.spec.web.WebInstance;
import io.netty.channel.Channel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.unix.Socket;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.SocketException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.function.Consumer;

/** A gateway before instances that have their own network. The test also plays the sandboxes that call them. */
abstract class NetworkFixture extends GatewayFixture {

    static final String TEAM = "team";
    static final int DECLARED = 6379;
    static final Exposure PUBLIC_WEB = new Exposure(TEAM, true, NetworkOptions.NONE);
    static final Exposure PRIVATE_WEB = new Exposure(TEAM, true, new NetworkOptions(Map.of(), List.of(), true, List.of()));
    static final Exposure TCP = tcp(false);

    private final Map<Origin, Integer> numbers = new HashMap<>();

    static Exposure tcp(boolean http, PublicPort... published) {
        return new Exposure(TEAM, http, new NetworkOptions(Map.of("redis", DECLARED), List.of(published), false, List.of()));
    }

    /** With the first instance Ready. Nothing listens at the numbers of the instances. */
    void start(String settings, Exposure exposure) throws Exception {
        start(settings);
        if (way == null) {
            gateway.reachSandboxesBy(sandboxes);
        }
        for (Origin origin : List.of(first, second)) {
            int number = reservePort();
            numbers.put(origin, number);
            sandboxes.serve(number, number, origin.ready().port());
            sandboxes.serve(number, DECLARED, origin.ready().port());
        }
        list(exposure, ready(first, exposure));
    }

    WebInstance ready(Origin origin, Exposure exposure) {
        return listed(origin, InstanceState.READY, exposure);
    }

    WebInstance listed(Origin origin, InstanceState state, Exposure exposure) {
        return at(numbers.get(origin), origin.as(state), exposure);
    }

    static WebInstance at(int number, WebInstance plain, Exposure exposure) {
        return new WebInstance(
                plain.key(), plain.host(), number, plain.state(), "", 0, false, false, false, false, SignInRule.OFF, exposure)
                .withProtocol(plain.protocol(), plain.stopTimeoutMillis());
    }

    void list(Exposure ofRole, WebInstance... instances) {
        gateway.update(List.of(SHOP.withExposure(ofRole)), List.of(instances));
    }

    static PrivateGateway.Caller caller(String project) {
        return new PrivateGateway.Caller(project, "front", "web", 1, SandboxClients.shownOf(7));
    }

    Wire call(int privatePort) throws IOException {
        return call(TEAM, OptionalInt.empty(), privatePort);
    }

    Wire call(String project, OptionalInt index, int privatePort) throws IOException {
        return fromSandbox(channel -> gateway.privatePorts()
                .accept(channel, caller(project), new PrivateGateway.Target(project, "shop", "web", index, privatePort)));
    }

    Wire fromSandbox(Consumer<Channel> accept) throws IOException {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getByName(LOOPBACK))) {
            Socket inner = Socket.newSocketStream();
            inner.connect(server.getLocalSocketAddress());
            Wire wire = clientOn(server.accept());
            accept.accept(new EpollSocketChannel(inner.intValue()));
            return wire;
        }
    }

    static void assertReset(Wire wire) {
        assertThrows(SocketException.class, wire::rest);
    }
}
