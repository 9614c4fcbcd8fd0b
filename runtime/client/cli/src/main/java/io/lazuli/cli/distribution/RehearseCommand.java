package io.lazuli.cli.distribution;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.lazuli.cli.command.CloudCommand;
import io.lazuli.cli.local.CloudDirectory;
import io.lazuli.kernel.files.DurableFiles;
import io.lazuli.net.certificate.KeyStores;
import io.lazuli.net.listen.BlockingListeners;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import javax.net.ssl.SSLEngine;
import picocli.CommandLine.Command;

/**
 * Loads what most commands load, so that the launcher can write the archive from which the JVM starts faster. It runs the usual
 * commands against a server of its own.
 */
@Command(name = "rehearse", hidden = true)
public final class RehearseCommand extends CloudCommand {

    /** Fits every request. Each list has one element, so that its record is read. */
    private static final byte[] ANSWER = """
            {"nodes": [{"id": "node-1", "pid": %s, "state": "up", "room": {"memoryBytes": 1500000, "cpuMillicores": 1500}}],
            "groups": [{"leader": "node-1", "replicas": [{}]}],
            "placement": {"tableVersion": 1, "members": [{"answered": true, "disks": [{}]}], "moves": [{}]},
            "deployments": [{"roles": [{}]}], "roles": [{}], "instances": [{}], "queues": [{}], "messages": [{}],
            "effect": "updating", "versions": [{"outcome": "succeeded"}]}"""
            .formatted(ProcessHandle.current().pid()).getBytes(StandardCharsets.UTF_8);
    private static final List<String> COMMANDS = List.of("status --help", "status", "status --json", "ps", "logs d", "history d",
            "apps", "info d", "queue list", "queue put q text", "queue get q");

    @Override
    public Integer call() throws IOException {
        beginHandshake();
        Path directory = Files.createTempDirectory("lazuli-rehearsal");
        HttpServer server = BlockingListeners.http(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", RehearseCommand::answer);
        server.start();
        try {
            int port = server.getAddress().getPort();
            new CloudDirectory(directory).addStandIn(port);
            String jar = writePackage(directory.resolve("d.jar")).toString();
            String[] deploy = {"deploy", jar, "--yes", "--timeout=1", "--endpoint=http://127.0.0.1:" + port};
            return Stream.concat(COMMANDS.stream().map(line -> line.split(" ")), Stream.<String[]>of(deploy))
                    .mapToInt(line -> options().executeIn(directory, line)).max().orElseThrow();
        } finally {
            server.stop(0);
            DurableFiles.deleteTree(directory);
        }
    }

    private static Path writePackage(Path jar) throws IOException {
        try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(jar))) {
            out.putNextEntry(new ZipEntry("META-INF/lazuli/service.conf"));
            out.write("roles.r { kind = worker, class = R }".getBytes(StandardCharsets.UTF_8));
        }
        return jar;
    }

    /** Loads as much of TLS as a client can without a server. */
    private static void beginHandshake() throws IOException {
        SSLEngine engine = KeyStores.context(Optional.empty(), KeyStores.trustingDefaults()).createSSLEngine();
        engine.setUseClientMode(true);
        engine.beginHandshake();
    }

    private static void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            exchange.sendResponseHeaders(HttpURLConnection.HTTP_OK, ANSWER.length);
            exchange.getResponseBody().write(ANSWER);
        }
    }
}
