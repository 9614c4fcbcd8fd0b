package io.lazuli.cli.deployment;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import io.lazuli.cli.Main;
import io.lazuli.cli.terminal.Console;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** How {@code lazuli set} sends its settings to a node of this release, and to one of an earlier release. */
class SettingsTravelTest {

    private final List<String> urls = new CopyOnWriteArrayList<>();
    private final List<String> bodies = new CopyOnWriteArrayList<>();
    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();

    private int set(boolean earlierRelease, String... arguments) throws IOException {
        HttpServer node = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0, "/", exchange -> {
            urls.add(exchange.getRequestURI().getPath() + "?" + exchange.getRequestURI().getQuery());
            bodies.add(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
            boolean unknown = earlierRelease && exchange.getRequestURI().getPath().matches(".*/(config|role-keys)");
            byte[] reply = (unknown ? "{\"error\":{\"code\":\"NotFound\",\"message\":\"nothing\"}}"
                    : "{\"effect\":\"updating\",\"version\":2}").getBytes(UTF_8);
            exchange.sendResponseHeaders(unknown ? 404 : 200, reply.length);
            exchange.getResponseBody().write(reply);
            exchange.close();
        });
        node.start();
        try {
            PrintStream out = new PrintStream(printed, true, UTF_8);
            Stream<String> start = Stream.of("set", "shop", "--no-wait", "--endpoint=127.0.0.1:" + node.getAddress().getPort());
            return Main.run(new Console(out, out, false, 80), Map.of(),
                    Stream.concat(start, Stream.of(arguments)).toArray(String[]::new));
        } finally {
            node.stop(0);
        }
    }

    @Test
    void settingsAreInNoUrl() throws IOException {
        assertEquals(0, set(false, "web.pw=hunter2", "level=a.b", "--secret", "DB=db"), printed::toString);
        assertFalse(urls.toString().contains("hunter2"), urls::toString);
        assertEquals("{\"settings\":[\"web.pw=hunter2\",\"*.level=a.b\"],\"secrets\":[\"*.DB=db\"]}", bodies.getLast());
    }

    @Test
    void keysAreOfTheWebRoleUnlessTheyNameAnother() throws IOException {
        assertEquals(0, set(false, "--health", "/up?full=1", "--affinity", "api=none", "--key", "start-timeout=1.5m",
                "--key", "mail.retries=2", "--unset-key", "sessions"), printed::toString);
        assertTrue(bodies.getLast().endsWith("\"keys\":[\"web.start-timeout=1.5m\",\"mail.retries=2\","
                + "\"web.health=/up?full=1\",\"api.affinity=none\"]}"), bodies::toString);
        assertTrue(urls.getLast().contains("unset=web.keys.sessions"), urls::toString);
    }

    @Test
    void anEarlierReleaseGetsNoKeysThatItWouldIgnore() throws IOException {
        assertEquals(1, set(true, "--health", "/up"));
        assertEquals(List.of("/api/v1/role-keys?null"), urls);
        assertTrue(printed.toString(UTF_8).contains("upgrade it first"), printed::toString);
    }

    @Test
    void anEarlierReleaseGetsThemInTheUrlAfterAWarning() throws IOException {
        assertEquals(0, set(true, "web.pw=hunter2"), printed::toString);
        assertTrue(urls.getLast().matches(".*/set\\?.*set=web.pw=hunter2.*"), urls::toString);
        assertTrue(printed.toString(UTF_8).contains("only in the URL"), printed::toString);
    }

    @Test
    void anEarlierReleaseGetsNoChangeThatItWouldMisread() throws IOException {
        assertEquals(1, set(true, "web.a=b", "--secret", "DB=db"));
        assertFalse(urls.toString().contains("/set?"), urls::toString);
        assertTrue(printed.toString(UTF_8).contains("upgrade it first"), printed::toString);
    }
}
