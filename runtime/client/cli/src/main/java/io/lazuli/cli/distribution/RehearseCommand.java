package io.lazuli.cli.distribution;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.lazuli.cli.command.CloudCommand;
import io.lazuli.cli.local.CloudDirectory;
import io.lazuli.net.listen.BlockingListeners;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import picocli.CommandLine.Command;

/**
 * Loads what most commands load, so that the launcher can write the archive from which the JVM starts faster. It runs the usual
 * commands against a server of its own.
 */
@Command(name = "rehearse", hidden = true)
public final class RehearseCommand extends CloudCommand {

    /** Fits every request. Each list has one element, so that its record is read. */
    private static final byte[] ANSWER = """
            {"nodes": [{}], "groups": [{"replicas": [{}]}], "deployments": [{"roles": [{}]}], "instances": [{}],
            "queues": [{}], "messages": [{}]}""".getBytes(StandardCharsets.UTF_8);
    private static final List<String> COMMANDS = List.of("--help", "status", "status --json", "ps", "queue list", "queue get q");

    @Override
    public Integer call() throws IOException {
        HttpServer server = BlockingListeners.http(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", RehearseCommand::answer);
        server.start();
        try {
            String endpoint = " --endpoint=http://127.0.0.1:" + server.getAddress().getPort();
            new CloudDirectory(options().data()).nodes();
            return COMMANDS.stream().mapToInt(line -> options().execute((line + endpoint).split(" "))).max().orElseThrow();
        } finally {
            server.stop(0);
        }
    }

    private static void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            exchange.sendResponseHeaders(HttpURLConnection.HTTP_OK, ANSWER.length);
            exchange.getResponseBody().write(ANSWER);
        }
    }
}
