package io.lazuli.fabric.controller;

import com.typesafe.config.Config;
import io.lazuli.kernel.HostPort;
import io.lazuli.kernel.SettingsReader;
import io.lazuli.kernel.ports.Port;
import io.lazuli.kernel.ports.PortTable;
import io.lazuli.kernel.ports.StandardPorts;
import io.lazuli.service.network.PortRange;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.typed.Cluster;

/**
 * The ports of the nodes, which no deployment may publish. Of other nodes only the cluster port is known. Their other ports are
 * taken to have the same offset, as {@code lazuli up} plans them.
 *
 * @param offsets from this node's ports to those of each node
 */
public record ReservedPorts(Config config, Set<Integer> offsets) {

    private static final String PORTS = "lazuli.ports";
    private static final List<String> RANGES = List.of("lazuli.host.ports", "lazuli.database.ports");
    /** The ports that keep their distance to another unless they are set. */
    private static final Map<Port, Port> DERIVED_FROM = Map.of(
            PortTable.CONSOLE, PortTable.ADMIN, PortTable.INSTANCES, PortTable.CHUNK, PortTable.DATABASE_TUNNEL, PortTable.CHUNK);

    public static ReservedPorts of(ActorSystem<?> system) {
        Cluster cluster = Cluster.get(system);
        int own = cluster.selfMember().address().getPort().orElse(0);
        Set<Integer> offsets = new HashSet<>(Set.of(0));
        cluster.state().getMembers().forEach(member -> offsets.add(member.address().getPort().orElse(own) - own));
        return new ReservedPorts(system.settings().config(), offsets);
    }

    /** The setting that gives this number to the nodes; empty if none does. */
    Optional<String> settingOf(int number) {
        if (ofStandardPorts().anyMatch(standard -> standard == number)) {
            return Optional.of(StandardPorts.ENABLED);
        }
        if (PortTable.sharedNumbers(config).contains(number) || ofThisNode().anyMatch(own -> offsets.contains(number - own))) {
            return Optional.of(PORTS);
        }
        return RANGES.stream().filter(config::hasPath)
                .filter(key -> new PortRange(port(key + ".first"), port(key + ".last")).contains(number)).findFirst();
    }

    /** The lowest number of the range that the nodes have, with its setting, for people. */
    public Optional<String> firstIn(PortRange range) {
        IntStream ofServices = IntStream.concat(ofStandardPorts(),
                ofThisNode().flatMap(own -> offsets.stream().mapToInt(offset -> own + offset)));
        Stream<Integer> ofRanges =
                RANGES.stream().filter(config::hasPath).map(key -> Math.max(range.first(), port(key + ".first")));
        return Stream.concat(Stream.concat(ofServices.boxed(), ofRanges), PortTable.sharedNumbers(config).stream())
                .filter(range::contains).sorted()
                .flatMap(number -> settingOf(number).map(setting -> number + " (" + setting + ")").stream()).findFirst();
    }

    private IntStream ofStandardPorts() {
        return StandardPorts.of(config).isEmpty() ? IntStream.empty() : IntStream.concat(
                IntStream.of(StandardPorts.HTTP, StandardPorts.HTTPS),
                offsets.stream().mapToInt(offset -> StandardPorts.ingressPort(config) + offset));
    }

    private IntStream ofThisNode() {
        IntStream planned = PortTable.all().stream().mapToInt(port -> {
            Port base = DERIVED_FROM.getOrDefault(port, port);
            return base.number(config) + port.usualNumber() - base.usualNumber();
        });
        IntStream set = config.getObject(PORTS).withoutKey("ingress").keySet().stream()
                .mapToInt(name -> port(PORTS + "." + name));
        return IntStream.concat(planned, set).filter(number -> number != 0);
    }

    private int port(String key) {
        return new SettingsReader(config).intIn(key, 0, HostPort.MAX_PORT);
    }
}
