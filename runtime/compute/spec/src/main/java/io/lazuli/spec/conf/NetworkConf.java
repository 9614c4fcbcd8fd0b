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
    static final String PUBLISH = "publish";
    public static final String PRIVATE = "private";
    public static final String CLIENT_NETWORKS = "client-networks";
    private static final String TLS = "tls";
    private static final String PROXY_PROTOCOL = "proxy-protocol";
    /** The {@link PublicPort#tlsHost} of {@code tls = on} in a manifest. A deployment has its first host in its place. */
    public static final String FIRST_HOST = "*";

    static final String PORT = "port";
    /** It begins with a letter, so that a command can take a name or a number. */
    private static final Pattern PORT_NAME = Pattern.compile("[a-z]([a-z0-9-]{0,30}[a-z0-9])?");
    /** A key that is set by hand. */
    static final Pattern OF_PORT =
            Pattern.compile("(?<entry>(ports|publish)\\." + PORT_NAME + ")(?<inner>\\.(?!port$)[a-z][a-z-]*)?");
    static final String NO_KEY_OF_PORT =
            "is no key of a port; write these as in web.ports.ssh=22, web.publish.ssh=2222 and web.publish.ssh.tls=on";
    static final KeyType<Integer> PORT_NUMBER = KeyType.count(1, HostPort.MAX_PORT);
    static final KeyType<Integer> PROXY_VERSION = KeyType.choice(List.of(0, 1, 2), "off", "v1", "v2");

    private NetworkConf() {}

    static List<PublicPort> published(RoleDraft role, String key) throws InvalidPackageException {
        List<PublicPort> published = new ArrayList<>();
        for (Map.Entry<String, ConfigValue> port : block(role, key).entrySet()) {
            String name = port.getKey();
            if (!role.options().network().ports().containsKey(name)) {
                throw role.wrong(key, "the role has no port '" + name + "'; declare it with ports { " + name + " = NUMBER }");
            }
            publicPort(role, name, port.getValue()).ifPresent(published::add);
        }
        return published;
    }

    /** What {@code diff} shows. */
    static Map<String, String> values(String key, List<PublicPort> published) {
        Map<String, String> values = new HashMap<>();
        for (PublicPort port : published) {
            String entry = key + "." + port.name();
            values.putAll(Map.of(entry, String.valueOf(port.port()), entry + "." + TLS, port.tlsHost(),
                    entry + "." + PROXY_PROTOCOL, port.proxyProtocol() == 0 ? "" : "v" + port.proxyProtocol(),
                    entry + "." + CLIENT_NETWORKS, String.join(", ", port.clientNetworks())));
        }
        values.values().removeIf(String::isEmpty);
        return values;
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
    private static Map<String, ConfigValue> block(RoleDraft role, String key) {
        if (!(role.keys().get(key) instanceof ConfigObject block)) {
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

    static Map<String, Integer> ports(RoleDraft role, String key) {
        Set<String> names = block(role, key).keySet();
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
            if (number == NetworkOptions.HTTP_PORT && role.is(RoleKind.WEB)) {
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
    private static Optional<PublicPort> publicPort(RoleDraft role, String name, ConfigValue value)
            throws InvalidPackageException {
        String entry = PUBLISH + "." + name;
        if (!(value instanceof ConfigObject)) {
            return number(role, entry).map(number -> new PublicPort(name, number, 0, "", List.of()));
        }
        role.refuseUnknownKeys(entry, (ConfigObject) value, PUBLISH + ".NAME");
        SettingsReader port = role.under(entry);
        if (!port.has(PORT)) {
            throw port.wrong(PORT, "is missing; it is the number at which the edge machines offer the port");
        }
        Optional<Integer> number = number(port, PORT);
        return number.isEmpty() ? Optional.empty() : Optional.of(new PublicPort(name, number.get(),
                port.has(PROXY_PROTOCOL) ? PROXY_VERSION.reader().read(role, entry + "." + PROXY_PROTOCOL) : 0, tlsHost(port),
                port.has(CLIENT_NETWORKS) ? clientNetworks(port, CLIENT_NETWORKS) : List.of()));
    }

    private static Optional<Integer> number(SettingsReader reader, String key) {
        return reader.has(key) && !reader.isList(key) && VolumeConf.OFF.contains(reader.string(key))
                ? Optional.empty() : Optional.of(reader.intIn(key, 1, HostPort.MAX_PORT));
    }

    private static String tlsHost(SettingsReader port) {
        String text = port.has(TLS) ? port.string(TLS) : "off";
        if (VolumeConf.ON.contains(text) || VolumeConf.OFF.contains(text)) {
            return VolumeConf.ON.contains(text) ? FIRST_HOST : "";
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

    static List<String> clientNetworks(SettingsReader reader, String key) {
        // A list that is set by hand comes as one text.
        List<String> texts = reader.isList(key) ? reader.strings(key)
                : Stream.of(reader.stringOrEmpty(key).split("[\\[\\]\",\\s]+")).filter(text -> !text.isEmpty())
                        .toList();
        if (texts.isEmpty()) {
            throw reader.wrong(key, "is empty, so it would let nobody in; without this key all clients may connect");
        }
        if (texts.size() > PackageLimits.MAX_CLIENT_NETWORKS) {
            throw reader.wrong(key,
                    "can have at most " + PackageLimits.MAX_CLIENT_NETWORKS + " entries, not " + texts.size());
        }
        return texts.stream().map(text -> AddressRange.parse(text).orElseThrow(() -> reader.wrong(key,
                "must list IP addresses or ranges such as 10.0.0.0/8, not '" + text + "'")).text()).distinct().toList();
    }
}
