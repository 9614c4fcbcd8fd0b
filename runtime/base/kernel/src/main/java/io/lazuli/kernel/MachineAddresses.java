package io.lazuli.kernel;

import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The addresses under which others can reach a machine. A node tells them as a cluster role, so that all can close them. */
public final class MachineAddresses {

    private static final String ROLE = "addresses=";
    /** Every member's roles are part of all gossip. */
    private static final int MAX_TOLD = 32;

    private MachineAddresses() {}

    /** Those of this machine now, without loopback and link-local ones. */
    public static List<InetAddress> own() {
        try {
            return NetworkInterface.networkInterfaces().sorted(Comparator.comparingInt(NetworkInterface::getIndex))
                    .flatMap(NetworkInterface::inetAddresses)
                    .filter(address -> !address.isLoopbackAddress() && !address.isLinkLocalAddress()).distinct().toList();
        } catch (SocketException e) {
            throw new UncheckedIOException("the machine's addresses cannot be read", e);
        }
    }

    public static String toClusterRole(List<InetAddress> addresses) {
        return addresses.stream().limit(MAX_TOLD).map(address -> AddressRange.of(address).text())
                .collect(Collectors.joining(",", ROLE, ""));
    }

    /** As texts. Nodes of earlier versions tell none. */
    public static Stream<String> ofClusterRoles(Set<String> roles) {
        return roles.stream().filter(role -> role.startsWith(ROLE) && !role.equals(ROLE))
                .flatMap(role -> Stream.of(role.substring(ROLE.length()).split(",")));
    }
}
