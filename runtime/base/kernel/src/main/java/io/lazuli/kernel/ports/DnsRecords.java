package io.lazuli.kernel.ports;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.util.List;
import java.util.stream.Collectors;

/** The records that lead visitors to the {@link StandardPorts}, in words for people. Pure. */
public final class DnsRecords {

    private DnsRecords() {}

    /**
     * Such as {@code *.example.org A 192.0.2.10}. The names right below the cloud's domain share a wildcard, and so do those of
     * each storage service.
     */
    public static String of(String host, String domain, List<InetAddress> addresses) {
        String parent = host.substring(host.indexOf('.') + 1);
        boolean shared = parent.equals(domain)
                || StandardPorts.STORAGE_LABELS.stream().anyMatch(label -> parent.equals(label + "." + domain));
        String name = shared && !parent.equals(host) ? "*." + parent : host;
        return addresses.isEmpty() ? name : addresses.stream()
                .map(address -> name + (address instanceof Inet4Address ? " A " : " AAAA ") + address.getHostAddress())
                .distinct().sorted().collect(Collectors.joining(", "));
    }
}
