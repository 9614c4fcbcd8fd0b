package io.lazuli.kernel.ports;

import com.typesafe.config.Config;
import io.lazuli.kernel.AddressRange;
import io.lazuli.kernel.HostPort;
import io.lazuli.kernel.SettingsException;
import io.lazuli.kernel.SettingsReader;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a cloud serves at the ports 80 and 443. There the host name chooses the service, and the gateway gets all other names.
 * All names are in lower case, without a final dot.
 *
 * @param domain of the cloud; empty if it has none
 * @param publicConsole whether the console and the management API are served too
 * @param virtualIp the address that one edge node holds
 * @param servicesByHost the names that the cloud's settings give to its services, each with the service's own port
 */
public record StandardPorts(
        String domain, boolean publicConsole, Optional<InetAddress> virtualIp, Map<String, Port> servicesByHost) {

    public static final String ENABLED = "lazuli.cloud.standard-ports";
    public static final String PUBLIC_CONSOLE = "lazuli.cloud.public-console";
    public static final String VIRTUAL_IP = "lazuli.cloud.virtual-ip";
    public static final int HTTP = 80;
    public static final int HTTPS = 443;
    /** What follows the account in the host names of storage. */
    public static final List<String> STORAGE_LABELS = List.of("blob", "queue", "table", "web");

    private static final String INGRESS_PORT = "lazuli.ports.ingress";
    private static final String CUSTOM_DOMAINS = "lazuli.http.custom-domains";
    private static final Pattern HOST_OF_URL = Pattern.compile("(?i)https?://([a-z0-9._-]+)");
    private static final Pattern STORAGE_PREFIX =
            Pattern.compile("[a-z0-9]{3,24}(?:-secondary)?\\.(?:(blob|queue|table)|(?:z[0-9]{1,3}\\.)?web)\\.");
    private static final int FIRST_RESERVED_OCTET = 224;

    public StandardPorts {
        servicesByHost = Map.copyOf(servicesByHost);
    }

    /**
     * Empty if the cloud does not use these ports. The configuration may lack the defaults.
     *
     * @throws SettingsException if one of the keys has a wrong value
     */
    public static Optional<StandardPorts> of(Config config) {
        SettingsReader keys = new SettingsReader(config);
        String address = textOf(config, VIRTUAL_IP).strip();
        boolean publicConsole = keys.has(PUBLIC_CONSOLE) && keys.bool(PUBLIC_CONSOLE);
        if (!keys.has(ENABLED) || !keys.bool(ENABLED)) {
            if (!address.isEmpty()) {
                throw keys.wrong(VIRTUAL_IP, "needs " + ENABLED + " = true");
            }
            return Optional.empty();
        }
        Optional<InetAddress> virtualIp = Optional.of(address).filter(text -> !text.isEmpty()).map(text -> virtualIp(text)
                .orElseThrow(() -> keys.wrong(VIRTUAL_IP, "must be one IPv4 address of a network, not '" + text + "'")));
        return Optional.of(new StandardPorts(normalized(textOf(config, "lazuli.cloud.domain")),
                publicConsole, virtualIp, servicesByHost(config)));
    }

    /** Empty unless the text is an IPv4 address that a machine can hold on a network. */
    public static Optional<InetAddress> virtualIp(String text) {
        return AddressRange.address(text).filter(address -> address instanceof Inet4Address
                && address.getHostAddress().equals(text) && !address.isLoopbackAddress() && !address.isLinkLocalAddress()
                && address.getAddress()[0] != 0 && Byte.toUnsignedInt(address.getAddress()[0]) < FIRST_RESERVED_OCTET);
    }

    /** The first IPv4 address of a node's host. It may ask DNS. */
    public static InetAddress ipv4Of(String host) throws UnknownHostException {
        return Stream.of(InetAddress.getAllByName(host)).filter(Inet4Address.class::isInstance).findFirst()
                .orElseThrow(() -> new UnknownHostException(host + " has no IPv4 address"));
    }

    /** The node's port to which the machine forwards both standard ports. */
    public static int ingressPort(Config config) {
        int set = config.hasPath(INGRESS_PORT) ? new SettingsReader(config).intIn(INGRESS_PORT, 0, HostPort.MAX_PORT) : 0;
        return set != 0 ? set : Math.min(HostPort.MAX_PORT, PortTable.GATEWAY.number(config) + 1);
    }

    /** The file in which a node tells its machine's service how much it wants this address. Only that service makes it. */
    public static Path claimFile(InetAddress virtualIp) {
        return Path.of("/run/lazuli-edge", virtualIp.getHostAddress());
    }

    /** The port of the service that owns this name, also if it is not served here. No route gets such a name. */
    public Optional<Port> ownerOf(String host) {
        return Optional.ofNullable(servicesByHost.get(host)).or(() -> storageOf(host));
    }

    /** The port of the service that answers for this name at port 443. */
    public Optional<Port> serviceOf(String host) {
        return ownerOf(host).filter(port -> publicConsole || !port.equals(PortTable.ADMIN));
    }

    /** The names of {@link #servicesByHost} that are served at port 443. */
    public Set<String> servedHosts() {
        return servicesByHost.keySet().stream().filter(host -> serviceOf(host).isPresent()).collect(Collectors.toSet());
    }

    /**
     * Empty if the cloud has no domain.
     *
     * @param label one of {@link #STORAGE_LABELS}
     */
    public Optional<String> storageHost(String account, String label) {
        return domain.isEmpty() ? Optional.empty() : Optional.of(account + "." + label + "." + domain);
    }

    /** The name that leads to the virtual address, for the ports that keep their numbers. Empty without address or domain. */
    public Optional<String> edgeHost() {
        return virtualIp.filter(any -> !domain.isEmpty()).map(any -> "edge." + domain);
    }

    private Optional<Port> storageOf(String host) {
        if (domain.isEmpty() || !host.endsWith(domain)) {
            return Optional.empty();
        }
        Matcher prefix = STORAGE_PREFIX.matcher(host).region(0, host.length() - domain.length());
        return prefix.matches() ? PortTable.named(prefix.group(1) == null ? "blob" : prefix.group(1)) : Optional.empty();
    }

    /** Of two services with one name, the first gets it. */
    private static Map<String, Port> servicesByHost(Config config) {
        Map<String, Port> services = new LinkedHashMap<>();
        for (Port port : PortTable.all()) {
            port.publicUrlKey().ifPresent(key -> hostsIn(config, key).forEach(host -> services.putIfAbsent(host, port)));
        }
        hostsIn(config, "lazuli.admin.console-origins").forEach(host -> services.putIfAbsent(host, PortTable.ADMIN));
        for (Port port : List.of(PortTable.BLOB, PortTable.QUEUE, PortTable.TABLE)) {
            hostsIn(config, "lazuli.admin.public-urls." + port.name()).forEach(host -> services.putIfAbsent(host, port));
        }
        if (config.hasPath(CUSTOM_DOMAINS)) {
            new SettingsReader(config).stringsByName(CUSTOM_DOMAINS).keySet()
                    .forEach(host -> services.putIfAbsent(normalized(host), PortTable.BLOB));
        }
        return services;
    }

    /** Clients send no server name for an address, so an address cannot choose a service. */
    private static Stream<String> hostsIn(Config config, String key) {
        return !config.hasPath(key) ? Stream.empty() : HOST_OF_URL.matcher(config.getValue(key).unwrapped().toString()).results()
                .map(url -> normalized(url.group(1))).filter(host -> AddressRange.address(host).isEmpty());
    }

    private static String textOf(Config config, String key) {
        return config.hasPath(key) ? new SettingsReader(config).stringOrEmpty(key) : "";
    }

    /** A host name in the form that the other methods take. */
    public static String normalized(String host) {
        String lower = host.strip().toLowerCase(Locale.ROOT);
        return lower.endsWith(".") ? lower.substring(0, lower.length() - 1) : lower;
    }
}
