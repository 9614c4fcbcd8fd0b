package io.lazuli.systemtest.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.kernel.NodeId;
import io.lazuli.net.certificate.CaDirectory;
import io.lazuli.net.certificate.Identity;
import io.lazuli.net.certificate.KeyStores;
import io.lazuli.testing.CommandLine;
import io.lazuli.testing.Output;
import io.lazuli.testing.TestCloud;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;

/** The CA of a test's cloud, made by the command line. */
public record SecureCloud(CaDirectory ca) {

    static final String HOST = "127.0.0.1";

    public static SecureCloud in(Path directory, int nodes) {
        SecureCloud secure = new SecureCloud(new CaDirectory(directory));
        secure.certs("init");
        for (int number = 1; number <= nodes; number++) {
            secure.certs("add", "node-" + number, "--host", HOST);
        }
        return secure;
    }

    void certs(String... arguments) {
        Output output = CommandLine.run(Map.of("HOME", ca.root().toString()),
                Stream.of(Stream.of("certs"), Stream.of(arguments), Stream.of("--dir", ca.root().toString()))
                        .flatMap(words -> words).toArray(String[]::new));
        assertEquals(0, output.status(), output.error());
    }

    /** For each node. */
    public String settings() {
        return "lazuli.tls { directory = \"" + ca.root() + "/nodes/\"${lazuli.node.id}, reload-interval = 100ms }";
    }

    Identity identityOf(String node) throws IOException {
        return ca.nodes().get(new NodeId(node));
    }

    /** A client that has this certificate, if any, and trusts the cloud's CA. */
    SSLContext client(Optional<Identity> own) throws IOException {
        return KeyStores.context(own, KeyStores.trusting(ca.authorities()));
    }

    HttpResponse<String> get(String url) throws IOException, InterruptedException {
        try (HttpClient http = HttpClient.newBuilder().sslContext(client(Optional.empty())).build()) {
            return http.send(HttpRequest.newBuilder(URI.create(url)).build(), HttpResponse.BodyHandlers.ofString());
        }
    }

    static int port(TestCloud cloud, String node, String name) {
        return cloud.system(node).settings().config().getInt("lazuli.ports." + name);
    }

    static String warnings(TestCloud cloud) {
        return cloud.asked("/status").map(status -> status.findValues("warnings").toString()).orElse("");
    }
}
