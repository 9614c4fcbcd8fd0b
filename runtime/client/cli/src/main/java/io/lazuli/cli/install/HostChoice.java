package io.lazuli.cli.install;

import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Keyboard;
import io.lazuli.kernel.HostPort;
import io.lazuli.net.certificate.Certificates;
import java.net.DatagramSocket;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/** Chooses the address at which other nodes reach this machine. The cloud stores it, so it is never guessed. */
final class HostChoice {

    /** Bridges to containers and virtual machines, which no other machine reaches. */
    private static final Pattern INTERNAL = Pattern.compile("(docker|virbr|lxcbr|lxdbr|podman|cni)\\d+|br-[0-9a-f]{12}");

    private HostChoice() {}

    /** The only address of this machine, or the one that the person at the terminal names. */
    static String ofFounder() {
        try {
            List<String> addresses = new ArrayList<>();
            for (NetworkInterface device : NetworkInterface.networkInterfaces().toList()) {
                if (device.isUp() && !device.isLoopback() && !INTERNAL.matcher(device.getName()).matches()) {
                    device.inetAddresses().filter(address -> address instanceof Inet4Address && !address.isLinkLocalAddress())
                            .forEach(address -> addresses.add(address.getHostAddress()));
                }
            }
            return choose(addresses.stream().distinct().sorted().toList(),
                    question -> Keyboard.find().map(keyboard -> keyboard.read(question)).orElse(""));
        } catch (SocketException e) {
            throw new CliException("cannot list the addresses of this machine (" + e.getMessage() + "); name one with --host");
        }
    }

    /** @param person answers a question, or returns an empty text */
    static String choose(List<String> addresses, UnaryOperator<String> person) {
        if (addresses.size() == 1) {
            return addresses.getFirst();
        }
        String found = addresses.isEmpty() ? "no IPv4 address in a network" : "the addresses " + String.join(", ", addresses);
        String answer = person.apply("This machine has " + found + ". At which address will other nodes reach it? ");
        if (answer.isEmpty()) {
            throw new CliException("this machine has " + found + "; name with --host where other nodes will reach it");
        }
        return answer;
    }

    /** The address from which this machine reaches the cloud. It only asks the routing table, and sends nothing. */
    static String towards(List<HostPort> nodes) {
        List<String> failures = new ArrayList<>();
        for (HostPort node : nodes) {
            try (DatagramSocket socket = new DatagramSocket()) {
                socket.connect(new InetSocketAddress(node.host(), node.port()));
                InetAddress own = socket.getLocalAddress();
                return own instanceof Inet4Address && !own.isAnyLocalAddress() ? own.getHostAddress() : ofFounder();
            } catch (SocketException e) {
                failures.add(node.host() + " (" + e.getMessage() + ")");
            }
        }
        throw new CliException("this machine has no route to the cloud at " + String.join(", ", failures));
    }

    /** Returns it as certificates name it. */
    static String checked(String option, String host) {
        try {
            String normal = Certificates.normalized(host);
            if (normal.contains(":") || normal.contains("*")) {
                throw new CliException(option + " must be an IPv4 address or a DNS name, unlike '" + host + "'");
            }
            return normal;
        } catch (IllegalArgumentException e) {
            throw new CliException(option + ": " + e.getMessage());
        }
    }
}
