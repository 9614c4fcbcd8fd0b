package io.lazuli.cli.blob;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Console;
import io.lazuli.net.client.Trust;
import io.lazuli.storage.client.AccountSignature;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TreeDownloadTest {

    @TempDir
    private Path root;
    private final Map<String, String> blobs = new TreeMap<>();
    private final ByteArrayOutputStream output = new ByteArrayOutputStream();

    @Test
    void whatCanBeWrittenIsAndTheRestIsToldAlsoTheSecondTime() throws IOException {
        Files.createSymbolicLink(
                Files.createDirectory(root.resolve("to")).resolve("link"), Files.createDirectory(root.resolve("outside")));
        String longest = "n".repeat(255);
        List<String> impossible = List.of("../up", "/z", "archived", "dir", "link/x", longest + "n", "slash/");
        Map<String, String> possible = Map.of(
                "to/lead", "/lead", "to/a/b", "a//b", "to/dir.txt", "dir.txt", "to/dir/x", "dir/x", "to/z", "z",
                "to/" + longest, longest);
        Stream.concat(impossible.stream(), possible.values().stream()).forEach(name -> blobs.put(name, name));
        for (int time = 0; time < 2; time++) {
            output.reset();
            assertThrows(CliException.class, this::download);
            assertEquals(possible, files());
            assertEquals(impossible, output.toString(UTF_8).lines().filter(line -> line.startsWith("Not written: "))
                    .map(line -> line.split(": ", -1)[1].substring("c/".length())).toList());
        }
    }

    @Test
    void emptyBlobsThatMarkDirectoriesAreNoFailure() throws IOException {
        blobs.putAll(Map.of("dir", "", "dir/", "", "dir/x", "x", "empty", ""));
        download();
        assertEquals(Map.of("to/dir/x", "x", "to/empty", ""), files());
    }

    private void download() throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/", this::answer);
        server.start();
        try (ExecutorService workers = Executors.newFixedThreadPool(4)) {
            BlobClient client = new BlobClient(
                    List.of("http://127.0.0.1:" + server.getAddress().getPort()), new AccountSignature("account", "a2V5"),
                    Trust.PUBLIC_ROOTS);
            PrintStream out = new PrintStream(output, true, UTF_8);
            new TreeDownload(client, BlobAddress.parse("c/"), new TargetDirectory(root.resolve("to")), workers, 4,
                    new Console(out, out, false, 80)).run();
        } finally {
            server.stop(0);
        }
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            String path = exchange.getRequestURI().getPath();
            String body = path.equals("/c") ? listing() : blobs.get(path.substring("/c/".length()));
            if (body == null) {
                exchange.sendResponseHeaders(404, -1);
            } else if (exchange.getRequestMethod().equals("HEAD")) {
                exchange.getResponseHeaders().set("Content-Length", Integer.toString(body.length()));
                exchange.sendResponseHeaders(200, -1);
            } else {
                exchange.sendResponseHeaders(body.equals("archived") ? 409 : 200, body.length());
                exchange.getResponseBody().write(body.getBytes(UTF_8));
            }
        }
    }

    private String listing() {
        return blobs.entrySet().stream()
                .map(blob -> ("<Blob><Name>%s</Name><Content-Length>%d</Content-Length>"
                        + "<Last-Modified>Tue, 14 Nov 2023 22:13:20 GMT</Last-Modified></Blob>")
                        .formatted(blob.getKey(), blob.getValue().length()))
                .collect(Collectors.joining("", "<EnumerationResults>", "</EnumerationResults>"));
    }

    private Map<String, String> files() throws IOException {
        Map<String, String> contents = new TreeMap<>();
        try (Stream<Path> all = Files.walk(root)) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                contents.put(root.relativize(file).toString(), Files.readString(file));
            }
        }
        return contents;
    }
}
