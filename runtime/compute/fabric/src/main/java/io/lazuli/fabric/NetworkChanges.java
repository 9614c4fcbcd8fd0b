package io.lazuli.fabric;

import io.lazuli.kernel.AddressRange;
import io.lazuli.spec.role.NetworkOptions;
import io.lazuli.spec.role.RoleSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Finds the roles and public ports that a change opens to clients who could not reach them before. Pure. */
final class NetworkChanges {

    private NetworkChanges() {}

    static List<String> warnings(List<RoleSpec> before, List<RoleSpec> after) {
        return after.stream().flatMap(role -> before.stream().filter(old -> old.name().equals(role.name()))
                        .flatMap(old -> openings(old.options().network(), role)))
                .map(clause -> "this opens a role to clients who could not reach it: " + clause + " afterwards").toList();
    }

    private static Stream<String> openings(NetworkOptions was, RoleSpec role) {
        NetworkOptions is = role.options().network();
        List<String> clauses = new ArrayList<>();
        boolean routed = role.options().servesHttp(role.kind()) && !is.isPrivate();
        if (routed && was.isPrivate()) {
            clauses.add("is not private");
        } else if (routed && widens(was.clientNetworks(), is.clientNetworks())) {
            clauses.add("takes requests from " + text(is.clientNetworks()));
        }
        is.published().stream().filter(port -> was.ports().containsKey(port.name()) && was.published().stream()
                        .filter(old -> old.name().equals(port.name()))
                        .allMatch(old -> widens(old.clientNetworks(), port.clientNetworks())))
                .forEach(port -> clauses.add("offers port " + port.port() + " to " + text(port.clientNetworks())));
        return clauses.stream().map(clause -> "role '" + role.name() + "' " + clause);
    }

    private static boolean widens(List<String> before, List<String> after) {
        return !before.isEmpty() && (after.isEmpty() || ranges(after).anyMatch(range ->
                ranges(before).noneMatch(known -> known.hostBits() >= range.hostBits() && known.contains(range.addressAt(0)))));
    }

    private static Stream<AddressRange> ranges(List<String> networks) {
        return networks.stream().map(network -> AddressRange.parse(network).orElseThrow());
    }

    private static String text(List<String> networks) {
        return networks.isEmpty() ? "all clients" : String.join(", ", networks);
    }
}
