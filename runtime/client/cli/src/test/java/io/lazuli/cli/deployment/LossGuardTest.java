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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the commands do if the check for lost files gives no clear answer. */
class LossGuardTest {

    private static final String PARTIAL = "{\"losses\":[],\"partial\":true}";

    private final List<String> changes = new CopyOnWriteArrayList<>();
    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();

    @ParameterizedTest
    @ValueSource(strings = {"restart shop", "restart shop/web/0", "rollback shop", "stop shop other", "scale shop web=0",
        "set shop a=b", "swap shop", "swap shop --discard", "rm shop --yes", "node drain node-1"})
    void onlyTheFlagMakesAnIncompleteCheckARefusal(String command) throws IOException {
        assertEquals(1, run(command + " --fail-on-loss", 200, PARTIAL), printed::toString);
        assertEquals(1, run(command + " --fail-on-loss", 500, error("Internal")), printed::toString);
        assertEquals(1, run(command + " --fail-on-loss", 404, error("NotFound")), printed::toString);
        assertTrue(printed.toString(UTF_8).contains("upgrade it first"), printed::toString);
        assertEquals(List.of(), changes);

        assertEquals(0, run(command, 200, PARTIAL), printed::toString);
        assertTrue(printed.toString(UTF_8).contains("warning: not all files"), printed::toString);
        assertEquals(0, run(command, 404, error("NotFound")), printed::toString);
        assertEquals(0, run(command + " --fail-on-loss", 200, "{\"losses\":[],\"partial\":false}"), printed::toString);
    }

    @ParameterizedTest
    @ValueSource(strings = {"restart shop", "set shop a=b"})
    void aCloudThatCanNeverSearchWarnsNobodyButIsRefusedWithTheFlag(String command) throws IOException {
        String unsupported = "{\"losses\":[],\"partial\":false,\"unsupported\":true}";
        assertEquals(1, run(command + " --fail-on-loss", 200, unsupported), printed::toString);
        assertTrue(printed.toString(UTF_8).contains("Linux"), printed::toString);
        assertEquals(List.of(), changes);

        assertEquals(0, run(command, 200, unsupported), printed::toString);
        assertFalse(printed.toString(UTF_8).contains("files"), printed::toString);
    }

    private static String error(String code) {
        return "{\"error\":{\"code\":\"" + code + "\",\"message\":\"no\"}}";
    }

    private int run(String command, int status, String losses) throws IOException {
        printed.reset();
        HttpServer node = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0, "/", exchange -> {
            boolean isCheck = exchange.getRequestURI().getPath().endsWith("/losses");
            if (!isCheck && !exchange.getRequestMethod().equals("GET")) {
                changes.add(exchange.getRequestURI().getPath());
            }
            byte[] reply = (isCheck ? losses : "{\"effect\":\"updating\",\"version\":2}").getBytes(UTF_8);
            exchange.sendResponseHeaders(isCheck ? status : 200, reply.length);
            exchange.getResponseBody().write(reply);
            exchange.close();
        });
        node.start();
        try {
            PrintStream out = new PrintStream(printed, true, UTF_8);
            return Main.run(new Console(out, out, false, 80), Map.of(),
                    (command + " --no-wait --endpoint=127.0.0.1:" + node.getAddress().getPort()).split(" "));
        } finally {
            node.stop(0);
        }
    }
}
