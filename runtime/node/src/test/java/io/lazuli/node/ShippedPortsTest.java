package io.lazuli.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.lazuli.kernel.ports.Port;
import io.lazuli.kernel.ports.PortTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The example configurations and the manifests name the ports of the {@link PortTable}. */
class ShippedPortsTest {

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void anExampleSetsEveryPortThatHasAKey(int number) {
        Config example = ConfigFactory.parseFile(Path.of("../../conf/node-" + number + ".conf").toFile());

        assertEquals(ports(port -> !port.equals(PortTable.CONSOLE)), example.getObject("lazuli.ports").unwrapped());
    }

    @ParameterizedTest
    @CsvSource({"nodes.yaml, containerPort", "compute/nodes.yaml, containerPort", "network.yaml, port"})
    void podsAndServicesNameThePortsForClientsAndThatOfTheCluster(String file, String field) throws IOException {
        assertEquals(ports(port -> port.isForClients() || port.equals(PortTable.CLUSTER)),
                matches("kubernetes/" + file, "\\{name: ([a-z-]+), " + field + ": (\\d+)}")
                        .collect(Collectors.toMap(match -> match.group(1), match -> Integer.valueOf(match.group(2)))));
    }

    @ParameterizedTest
    @CsvSource({"network.yaml, true", "tls/kustomization.yaml, false"})
    void aNetworkPolicyOpensExactlyThePortsForClientsOrThoseBetweenNodes(String file, boolean forClients) throws IOException {
        assertEquals(Set.copyOf(ports(port -> port.isForClients() == forClients).values()),
                numbers("kubernetes/" + file, "\\{port: (\\d+)}"));
    }

    @Test
    void theImageExposesThePortsForClients() throws IOException {
        assertEquals(Set.copyOf(ports(Port::isForClients).values()), numbers("Containerfile", "(?m)^EXPOSE (.+)"));
    }

    private static Map<String, Integer> ports(Predicate<Port> wanted) {
        return PortTable.all().stream().filter(wanted).collect(Collectors.toMap(Port::name, Port::usualNumber));
    }

    private static Set<Integer> numbers(String file, String pattern) throws IOException {
        return matches(file, pattern).flatMap(match -> Stream.of(match.group(1).split(" "))).map(Integer::valueOf)
                .collect(Collectors.toSet());
    }

    private static Stream<MatchResult> matches(String file, String pattern) throws IOException {
        return Pattern.compile(pattern).matcher(Files.readString(Path.of("../dist", file))).results();
    }
}
