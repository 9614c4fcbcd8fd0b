package io.lazuli.packing.compose;

import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Which ports are public if the command does not say. No deploy publishes a port of a live role by itself. */
final class DefaultPorts {

    private DefaultPorts() {}

    /** The template decides for new roles, and gives the paths of those that have its ports. */
    static List<WebPort> of(YamlValue top, Set<String> roles) {
        List<WebPort> live = top.folder().target().webPorts();
        List<WebPort> wanted = top.folder().template().ports();
        Set<String> kept = new TreeSet<>(top.folder().target().roles());
        kept.removeIf(role -> numbers(live, role).equals(numbers(wanted, role)));
        kept.stream().filter(role -> !numbers(wanted, role).isEmpty()).forEach(role -> top.warn("'" + role
                + "' keeps its public ports, although the template names " + numbers(wanted, role) + "; --web changes them"));
        return Stream.concat(wanted.stream().filter(port -> !kept.contains(port.role())),
                live.stream().filter(port -> kept.contains(port.role()) && roles.contains(port.role())))
                // The first gets the plain address, which stays with its port.
                .sorted(Comparator.comparing(port -> !live.contains(new WebPort(port.role(), port.port(), WebPort.MAIN, "/"))))
                .toList();
    }

    private static Set<Integer> numbers(List<WebPort> ports, String role) {
        return ports.stream().filter(port -> port.role().equals(role)).map(WebPort::port)
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
