package io.lazuli.cli.local;

import com.sun.net.httpserver.HttpServer;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Stands in for a node process: holds its ports, says that it is ready, writes its arguments to {@code arguments}. If there
 * is a file {@code refuse} beside its directory, it complains and ends. It needs only the JDK, so it starts fast.
 */
public final class FakeNode {

    private FakeNode() {}

    public static void main(String[] arguments) throws Exception {
        List<String> line = List.of(arguments);
        Path directory = Path.of(line.get(line.indexOf("--config") + 1)).getParent();
        Files.writeString(directory.resolve("arguments"), String.join(" ", line.subList(2, line.size())));
        if (Files.exists(directory.resolveSibling("refuse"))) {
            System.err.println("lazuli.mode must be one of development, production");
            System.exit(1);
        }
        String conf = Files.readString(directory.resolve("node.conf"));
        ServerSocket cluster = new ServerSocket(port(conf, "cluster"));
        HttpServer admin = HttpServer.create(new InetSocketAddress("127.0.0.1", port(conf, "admin")), 5);
        admin.createContext("/api/v1/ready", exchange -> {
            byte[] body = "{\"ready\":true}".getBytes();
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        admin.start();
        cluster.accept();
    }

    private static int port(String conf, String name) {
        return Pattern.compile("(?m)^ *" + name + " = (\\d+)$").matcher(conf).results()
                .map(found -> Integer.valueOf(found.group(1))).findFirst().orElseThrow();
    }
}
