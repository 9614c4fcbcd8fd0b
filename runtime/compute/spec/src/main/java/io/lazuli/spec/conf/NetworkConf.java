package io.lazuli.spec.conf;

import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigValue;
import io.lazuli.kernel.AddressRange;
import io.lazuli.kernel.HostPort;
import io.lazuli.kernel.SettingsReader;
import io.lazuli.spec.role.NetworkOptions;
import io.lazuli.spec.role.PublicPort;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.RoleManifest;
import io.lazuli.spec.role.Route;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the keys of a role in {@code service.conf} that become its {@link NetworkOptions}. */
public final class NetworkConf {

    public static final String PORTS = "ports";
    public static final String PUBLISH = "publish";
    public static final String PRIVATE = "private";
    public static final String CLIENT_NETWORKS = "client-networks";
    public static final String TLS = "tls";
    public static final String PROXY_PROTOCOL = "proxy-protocol";
    /** Versions before format level 24 know none of them. */
    public static final List<String> KEYS = List.of(PORTS, PUBLISH, PRIVATE, CLIENT_NETWORKS);
    /** The {@link PublicPort#tlsHost} of {@code tls = on} in a manifest. A deployment has its first host in its place. */
    public static final String FIRST_HOST = "*";

    static final String PORT = "port";
    /** It begins with a letter, so that a command can take a name or a number. */
    static final Pattern PORT_NAME = Pattern.compile("[a-z]([a-z0-9-]{0,30}[a-z0-9])?");

    private static final List<String> PUBLISH_KEYS = List.of(CLIENT_NETWORKS, PORT, PROXY_PROTOCOL, TLS);
    private static final Set<String> ON = Set.of("on", "true", "yes");
    private static final Set<String> OFF = Set.of("off", "false", "no");

    private NetworkConf() {}

    /**
     * @param keys the object that {@code role} reads
     * @param http whether the gateway passes requests to the role
     */
    static NetworkOptions options(ConfigObject keys, SettingsReader role, RoleKind kind, boolean http) {
        if (role.has(PRIVATE) && !http) {
            throw role.wrong(PRIVATE, "is only for kind = web and for entities with 'http'; "
                    + "the ports of other roles are private unless they are published");
        }
        if (role.has(CLIENT_NETWORKS) && !http) {
            throw role.wrong(CLIENT_NETWORKS, "is only for kind = web and for entities with 'http'; "
                    + "a public port has its own, as in publish { ssh { port = 2222, client-networks = [\"10.0.0.0/8\"] } }");
        }
        boolean isPrivate = role.has(PRIVATE) && role.bool(PRIVATE);
        if (isPrivate && role.has(CLIENT_NETWORKS)) {
            throw role.wrong(CLIENT_NETWORKS, "has no effect on a private role, which only its project reaches");
        }
        Map<String, Integer> ports = ports(block(keys, role, PORTS).keySet(), role, kind);
        List<PublicPort> published = new ArrayList<>();
        block(keys, role, PUBLISH).forEach((name, value) -> {
            if (!ports.containsKey(name)) {
                throw role.wrong(PUBLISH, "the role has no port '" + name + "'; declare it with ports { " + name + " = NUMBER }");
            }
            publicPort(name, value, role.under(PUBLISH)).ifPresent(published::add);
        });
        return new NetworkOptions(ports, published, isPrivate, clientNetworks(role));
    }

    /** Refuses a number that two public ports of the package have. */
    static void checkPublicPorts(SettingsReader top, List<RoleManifest> roles) {
        Map<Integer, String> owners = new HashMap<>();
        for (RoleManifest role : roles) {
            for (PublicPort port : role.options().network().published()) {
                String owner = owners.putIfAbsent(port.port(), "'" + port.name() + "' of role '" + role.name() + "'");
                if (owner != null) {
                    throw top.under("roles." + role.name() + "." + PUBLISH)
                            .wrong(port.name(), "cannot be " + port.port() + ", because " + owner + " is published there");
                }
            }
        }
    }

    /** The entries by the names of ports, in alphabetical order. */
    private static Map<String, ConfigValue> block(ConfigObject keys, SettingsReader role, String key) {
        if (!role.has(key)) {
            return Map.of();
        }
        if (!(keys.get(key) instanceof ConfigObject block)) {
            throw role.wrong(key, "must give each port a name, as in " + key + " { ssh = 2222 }");
        }
        if (block.size() > PackageLimits.MAX_PORTS_PER_ROLE) {
            throw role.wrong(key, "can have at most " + PackageLimits.MAX_PORTS_PER_ROLE + " entries, not " + block.size());
        }
        Map<String, ConfigValue> sorted = new TreeMap<>(block);
        for (String name : sorted.keySet()) {
            if (!PORT_NAME.matcher(name).matches()) {
                throw role.wrong(key, "the name of a port must have 1 to 32 characters: a-z, 0-9 and inner hyphens, "
                        + "with a letter first, not '" + name + "'");
            }
        }
        return sorted;
    }

    private static Map<String, Integer> ports(Set<String> names, SettingsReader role, RoleKind kind) {
        if (!names.isEmpty() && kind != RoleKind.WEB && kind != RoleKind.WORKER) {
            throw role.wrong(PORTS, "is only for kind = web and kind = worker");
        }
        if (!names.isEmpty() && role.has(WebConf.SITE)) {
            throw role.wrong(PORTS, "is not for a static site, which has no code that could listen");
        }
        if (!names.isEmpty() && role.has("max-unavailable")) {
            throw role.wrong("max-unavailable", "is not for a role with ports, because an update starts its successors first");
        }
        SettingsReader block = role.under(PORTS);
        Map<String, Integer> ports = new HashMap<>();
        for (String name : names) {
            int number = block.intIn(name, 1, HostPort.MAX_PORT);
            if (number == NetworkOptions.HTTP_PORT && kind == RoleKind.WEB) {
                throw block.wrong(name, "cannot be " + number + ", where the private name of a web role serves its HTTP; "
                        + "that needs no entry, and the code listens on $PORT");
            }
            if (ports.containsValue(number)) {
                throw block.wrong(name, "cannot be " + number + ", which another port of the role has");
            }
            ports.put(name, number);
        }
        return ports;
    }

    /** Empty for {@code off}, with which a deployment takes back what its package publishes. */
    private static Optional<PublicPort> publicPort(String name, ConfigValue value, SettingsReader block) {
        if (!(value instanceof ConfigObject keys)) {
            return number(block, name).map(number -> new PublicPort(name, number, 0, "", List.of()));
        }
        keys.keySet().stream().filter(key -> !PUBLISH_KEYS.contains(key)).sorted().findFirst().ifPresent(key -> {
            throw block.wrong(name, "has the unknown key '" + key + "'; known are " + String.join(", ", PUBLISH_KEYS));
        });
        SettingsReader port = block.under(name);
        if (!port.has(PORT)) {
            throw port.wrong(PORT, "is missing; it is the number at which the edge machines offer the port");
        }
        return number(port, PORT)
                .map(number -> new PublicPort(name, number, proxyProtocol(port), tlsHost(port), clientNetworks(port)));
    }

    private static Optional<Integer> number(SettingsReader reader, String key) {
        return reader.has(key) && !reader.isList(key) && OFF.contains(reader.string(key))
                ? Optional.empty() : Optional.of(reader.intIn(key, 1, HostPort.MAX_PORT));
    }

    private static int proxyProtocol(SettingsReader port) {
        return switch (port.has(PROXY_PROTOCOL) ? port.oneOf(PROXY_PROTOCOL, "off", "v1", "v2") : "off") {
            case "v1" -> 1;
            case "v2" -> 2;
            default -> 0;
        };
    }

    private static String tlsHost(SettingsReader port) {
        String text = port.has(TLS) ? port.string(TLS) : "off";
        if (ON.contains(text) || OFF.contains(text)) {
            return ON.contains(text) ? FIRST_HOST : "";
        }
        String rule = "must be on, off or a host name of the deployment such as mail.example.org, not '" + text + "'";
        if (text.contains("/") || text.contains("*")) {
            throw port.wrong(TLS, rule);
        }
        try {
            return Route.parse(text).host();
        } catch (IllegalArgumentException e) {
            throw port.wrong(TLS, rule);
        }
    }

    private static List<String> clientNetworks(SettingsReader reader) {
        if (!reader.has(CLIENT_NETWORKS)) {
            return List.of();
        }
        // A list that is set by hand comes as one text.
        List<String> texts = reader.isList(CLIENT_NETWORKS) ? reader.strings(CLIENT_NETWORKS)
                : Stream.of(reader.stringOrEmpty(CLIENT_NETWORKS).split("[\\[\\]\",\\s]+")).filter(text -> !text.isEmpty())
                        .toList();
        if (texts.isEmpty()) {
            throw reader.wrong(CLIENT_NETWORKS, "is empty, so it would let nobody in; without this key all clients may connect");
        }
        if (texts.size() > PackageLimits.MAX_CLIENT_NETWORKS) {
            throw reader.wrong(CLIENT_NETWORKS,
                    "can have at most " + PackageLimits.MAX_CLIENT_NETWORKS + " entries, not " + texts.size());
        }
        return texts.stream().map(text -> AddressRange.parse(text).orElseThrow(() -> reader.wrong(CLIENT_NETWORKS,
                "must list IP addresses or ranges such as 10.0.0.0/8, not '" + text + "'")).text()).distinct().toList();
    }
}
