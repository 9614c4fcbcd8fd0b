package io.lazuli.spec.conf;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.kernel.AddressRange;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.spec.role.NetworkOptions;
import io.lazuli.spec.role.PublicPort;
import io.lazuli.testsupport.TestSeed;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NetworkConfTest {

    private static final String SSH = "kind = web, ports.ssh = 22, ";

    @Test
    void aPublicPortIsANumberOrABlock() throws InvalidPackageException {
        assertEquals(new NetworkOptions(Map.of("ssh", 22, "imap", 143), List.of(
                        new PublicPort("imap", 2993, 2, "mail.example.org", List.of("fd00::/8")),
                        new PublicPort("ssh", 2222, 0, "", List.of())), false, List.of("10.0.0.0/8")),
                network(SSH + """
                        ports.imap = 143, client-networks = ["10.1.2.3/8"], publish.ssh = 2222
                        publish.imap { port = 2993, tls = Mail.Example.org, proxy-protocol = v2, client-networks = "fd00::/8" }
                        """, Map.of()));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            kind = job, ports.a = 1                                       | only for kind = web and kind = worker
            kind = actor, ports.a = 1                                     | only for kind = web and kind = worker
            kind = web, ports.a = 80                                      | cannot be 80
            kind = worker, ports = [1]                                    | must give each port a name
            kind = worker, ports.a = 65536                                | within 1..65535
            kind = worker, ports { 22 = 22 }                              | with a letter first
            kind = worker, ports { a = 1, b = 1 }                         | another port of the role
            kind = worker, ports.a = 1, max-unavailable = 2               | not for a role with ports
            kind = worker, publish.a = 1                                  | has no port 'a'
            kind = worker, ports { a = 1, b = 2 }, publish { a = 9, b = 9 } | is published there
            kind = worker, ports.a = 1, publish.a.tls = on                | port: is missing
            kind = worker, ports.a = 1, publish.a { port = 9, ssl = on }  | unknown key 'ssl'
            kind = worker, ports.a = 1, publish.a { port = 9, tls = "*" } | or a host name
            kind = worker, private = true                                 | private unless they are published
            kind = worker, client-networks = ["::1"]                      | a public port has its own
            kind = web, client-networks = []                              | would let nobody in
            kind = web, client-networks = " , "                           | would let nobody in
            kind = web, client-networks = [example.org]                   | must list IP addresses
            kind = web, private = true, client-networks = ["::1"]         | no effect on a private role
            """)
    void aRefusalNamesItsCause(String conf, String cause) {
        String message = assertThrows(InvalidPackageException.class, () -> network(conf, Map.of())).getMessage();
        assertTrue(message.contains(cause), message);
    }

    @Test
    void aKeySetByHandLeavesTheOtherKeysOfItsPublicPort() throws InvalidPackageException {
        List<PublicPort> limited = List.of(new PublicPort("ssh", 2200, 0, "", List.of("::1")));
        assertEquals(limited, network(SSH + "publish.ssh { port = 1, client-networks = \"::1\" }",
                Map.of("publish.ssh", "2200")).published());
        assertEquals(limited, network(SSH + "publish.ssh = 2200", Map.of("publish.ssh.client-networks", "::1")).published());
        assertEquals(List.of(), network(SSH + "publish.ssh = 2200", Map.of("publish.ssh", "off")).published());
    }

    @Test
    void aKeyWaitsForAllNodesEvenWithItsDefault() {
        assertTrue(hasNetworkKeys("roles.web.private = false"));
        assertFalse(hasNetworkKeys("roles.ports.settings.private = false"));
    }

    @Test
    void anyKeysAreRefusedOrGiveConsistentOptions() {
        Random random = new Random(TestSeed.get());
        List<String> keys = List.of("ports", "ports.a", "ports.ssh", "ports.NAME", "ports.a.b", "publish", "publish.a",
                "publish.ssh", "publish.ssh.port", "publish.ssh.tls", "publish.ssh.proxy-protocol",
                "publish.ssh.client-networks", "private", "client-networks");
        List<String> values = List.of("0", "22", "80", "2222", "70000", "1.5", "on", "off", "null", "v1", "[]", "{}", "\"\"",
                "[\"10.9.0.0/8\"]", "\"::/0\"", "\"::ffff:1.2.3.4\"", "a.example.org", "\"/a\"", "[[1]]");
        int accepted = 0;
        for (int round = 0; round < 600; round++) {
            String conf = SSH + "publish.ssh.port = 2222, " + any(keys, random) + " = " + any(values, random);
            Map<String, String> byHand = random.nextBoolean() ? Map.of() : Map.of(any(keys, random), any(values, random));
            try {
                assertConsistent(network(conf, byHand), conf + byHand);
                accepted++;
            } catch (InvalidPackageException refused) {
                assertTrue(Stream.of("ports", "publish", "private", "client-networks")
                        .anyMatch(refused.getMessage()::contains), refused.getMessage());
            }
        }
        assertTrue(accepted > 0);
    }

    private static void assertConsistent(NetworkOptions network, String input) {
        assertEquals(network.ports().size(),
                network.ports().values().stream().filter(port -> port > 0 && port < 65_536 && port != 80).distinct().count(),
                input);
        network.published().forEach(port -> assertTrue(network.ports().containsKey(port.name()), input));
        Stream.concat(Stream.of(network.clientNetworks()), network.published().stream().map(PublicPort::clientNetworks))
                .flatMap(List::stream).forEach(text -> assertEquals(text, AddressRange.parse(text).orElseThrow().text(), input));
    }

    private static String any(List<String> texts, Random random) {
        return texts.get(random.nextInt(texts.size()));
    }

    private static NetworkOptions network(String conf, Map<String, String> keys) throws InvalidPackageException {
        return new PackageDescription("roles.web { " + conf + " }", Optional.of("a.Role"), false).manifest(Map.of("web", keys))
                .roles().getFirst().options().network();
    }

    private static boolean hasNetworkKeys(String serviceConf) {
        return RoleLevels.ofText(serviceConf).stream().anyMatch(feature -> feature.level() == FormatLevel.NETWORKS);
    }
}
