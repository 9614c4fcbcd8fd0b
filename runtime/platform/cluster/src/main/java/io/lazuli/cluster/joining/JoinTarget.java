package io.lazuli.cluster.joining;

import io.lazuli.kernel.HostPort;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A node to join, as {@code --join} names it: {@code [NAME=]HOST:PORT}. The name is for people only.
 *
 * @param name the address where none is given
 */
public record JoinTarget(String name, HostPort address) {

    /** @throws IllegalArgumentException if the text has another form */
    public static JoinTarget parse(String text) {
        int equals = text.indexOf('=');
        HostPort address = HostPort.parse(text.substring(equals + 1));
        return new JoinTarget(equals > 0 ? text.substring(0, equals) : address.toString(), address);
    }

    /** What a node without data says while it waits for those that may have them. */
    public static String waiting(String node, List<HostPort> others, Collection<JoinTarget> named) {
        Map<HostPort, String> names = new TreeMap<>();
        others.forEach(other -> names.put(other, other.toString()));
        named.forEach(target -> names.computeIfPresent(target.address(), (address, unnamed) -> target.name()));
        List<String> all = List.copyOf(names.values());
        String last = all.getLast();
        return node + " has no data; waiting for "
                + (all.size() == 1 ? last : String.join(", ", all.subList(0, all.size() - 1)) + " or " + last);
    }
}
