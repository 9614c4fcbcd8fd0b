package io.lazuli.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.NodeId;
import io.lazuli.net.certificate.CaDirectory;
import io.lazuli.net.tls.CloudTls;
import io.lazuli.net.tls.TlsMode;
import io.lazuli.net.tls.TlsSettings;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a node says about its configuration file, with the reference configuration of all modules. */
class NodeConfigurationTest {

    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            lazuli.store.reserv = 1 GiB                   | lazuli.store.reserv       | lazuli.store.reserve
            lazuli.stroe { reserve = 1, max-groups = 1 }  | lazuli.stroe              | lazuli.store
            lazuli.node.dataDir = x                       | lazuli.node.dataDir       | lazuli.node.data-dir
            lazuli.data-dir = x                           | lazuli.data-dir           | lazuli.node.data-dir
            store.reserve = 1 GiB                         | store                     | lazuli.store
            lazuly.mode = production                      | lazuly                    | lazuli
            pekko.loglevle = INFO                         | pekko.loglevle            | pekko.loglevel
            lazuli.accounts = [{ name = a, kye2 = b }]    | lazuli.accounts[0].kye2   | lazuli.accounts[0].key2
            lazuli.nothing-like-it = 1                    | lazuli.nothing-like-it    |
            """)
    void aMisspeltKeyIsNamedWithItsLineAndTheNearestKnownOne(String line, String key, String meant) throws IOException {
        assertEquals(List.of(directory.resolve("node.conf") + ": 2: the key '" + key + "' is unknown and has no effect"
                + (meant == null ? "" : "; did you mean '" + meant + "'?")), warnings("\n" + line, StandardCharsets.UTF_16));
    }

    @Test
    void variablesAndFreeKeysAreNoMistakes() throws IOException {
        assertEquals(List.of(), warnings("""
                host = "127.0.0.1"
                lazuli {
                  own.rack = a
                  node { host = ${host}, fault-domain = ${lazuli.own.rack}, data-dir = ${lazuli.conf-dir} }
                  tracing.headers.Authorization = x
                  http.custom-domains { "www.example.org" = shop }
                  host.role-dispatcher.throughput = 1
                  host.role-host.jvm-options += "-Xss1m"
                  partition.blob.page-rows = 10
                }
                my-dispatcher.type = Dispatcher
                """, StandardCharsets.UTF_8));
    }

    @ParameterizedTest
    @ValueSource(strings = {"../../conf/node-1.conf", "../dist/node.conf", "../dist/kubernetes/node.conf",
        "../dist/debian/tls.conf", "../dist/kubernetes/tls/tls.conf"})
    void theShippedFilesHaveOnlyKnownKeys(String file) throws IOException {
        assertEquals(List.of(), warnings(shipped(file), StandardCharsets.UTF_8));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void anExampleRequiresTlsAndTakesTheCertificateThatItsCommentAsksFor(int number) throws IOException {
        String text = shipped("../../conf/node-" + number + ".conf");
        Matcher command = Pattern.compile("lazuli certs add (\\S+) --host (\\S+)").matcher(text);
        assertTrue(command.find());
        NodeId node = new NodeId(command.group(1));
        CaDirectory ca = new CaDirectory(directory.resolve("ca"));
        ca.create(List.of(), Instant.now());
        ca.issue(node, List.of(command.group(2)), Instant.now().plus(Duration.ofDays(1)));

        Config config = read(text.replace("/etc/lazuli/tls", "ca/nodes/" + node.value()));
        CloudTls tls = new CloudTls(TlsSettings.of(config), config.getString("lazuli.node.host"), Clock.system());

        assertRequiresTls(config);
        assertEquals(Optional.of(config.getString("lazuli.node.id")), tls.nodeName());
    }

    @ParameterizedTest
    @CsvSource({"../dist/node.conf, ../dist/debian/tls.conf", "../dist/kubernetes/node.conf, ../dist/kubernetes/tls/tls.conf"})
    void aPackageHasTlsOnlyWithItsSecondFile(String file, String second) throws IOException {
        TlsSettings without = TlsSettings.of(read(shipped(file)));
        assertFalse(without.isBetweenNodes() || without.isForClients());

        Files.copy(Path.of(second), directory.resolve("tls.conf"));
        assertRequiresTls(read(shipped(file)));
    }

    @Test
    void aValueInAnotherEncodingIsNamedAndACommentIsNot() throws IOException {
        List<String> warnings = warnings("# grün\nlazuli.node.fault-domain = \"süd\"", StandardCharsets.ISO_8859_1);
        assertEquals(1, warnings.size(), warnings.toString());
        assertTrue(warnings.getFirst().contains("'lazuli.node.fault-domain' has bytes that are not UTF-8"), warnings.toString());
    }

    private static void assertRequiresTls(Config config) {
        TlsSettings settings = TlsSettings.of(config);
        assertTrue(settings.isBetweenNodes());
        List<String> released = List.of("storage", "admin", "metrics", "gateway", "workflow", "database", "identity", "webdav");
        assertEquals(released, settings.modes().keySet().stream().limit(released.size()).toList());
        settings.modes().forEach(
                (key, mode) -> assertEquals(key.equals("gateway") ? TlsMode.OPTIONAL : TlsMode.REQUIRED, mode, key));
    }

    private static String shipped(String file) throws IOException {
        return Files.readString(Path.of(file)).replaceAll("\\$\\{[A-Z_]+}", "x");
    }

    private Config read(String text) throws IOException {
        return NodeConfigFile.read(Files.writeString(directory.resolve("node.conf"), text), ConfigFactory.empty());
    }

    private List<String> warnings(String text, Charset encoding) throws IOException {
        Path file = Files.writeString(directory.resolve("node.conf"), text, encoding);
        return NodeConfigFile.warnings(file, NodeConfigFile.read(file, ConfigFactory.empty()));
    }
}
