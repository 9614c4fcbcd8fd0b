package io.lazuli.kernel.ports;

import static io.lazuli.kernel.ports.Port.Numbering.DERIVED;
import static io.lazuli.kernel.ports.Port.Numbering.FOLLOWING;
import static io.lazuli.kernel.ports.Port.Numbering.PLANNED;
import static io.lazuli.kernel.ports.Port.Trait.CHECKED_TLS;
import static io.lazuli.kernel.ports.Port.Trait.HTTPS_IN_PRODUCTION;
import static io.lazuli.kernel.ports.Port.Trait.LOOPBACK;
import static io.lazuli.kernel.ports.Port.Trait.PUBLIC_URL;
import static io.lazuli.kernel.ports.Port.betweenNodes;
import static io.lazuli.kernel.ports.Port.forClients;
import static io.lazuli.kernel.ports.Port.http;

import com.typesafe.config.Config;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The ports of all services, for the node and the command line. Outputs and written files have the order of these rows, so a new
 * port goes last.
 */
public final class PortTable {

    private static final List<Port> ROWS = new ArrayList<>();

    public static final Port BLOB = add(storage("blob", 10_000));
    public static final Port QUEUE = add(storage("queue", Port.USUAL_QUEUE));
    public static final Port TABLE = add(storage("table", 10_002));
    public static final Port ADMIN = add(http("admin", 10_080, PLANNED, CHECKED_TLS));
    public static final Port CONSOLE = add(http("console", 10_081, DERIVED, CHECKED_TLS).withTlsKey("admin"));
    public static final Port GATEWAY = add(http("gateway", 10_088, PLANNED, LOOPBACK, CHECKED_TLS));
    public static final Port CLUSTER = add(betweenNodes("cluster", 25_520, PLANNED));
    public static final Port RAFT = add(betweenNodes("raft", 26_000, PLANNED));
    public static final Port CHUNK = add(betweenNodes("chunk", 26_050, PLANNED));
    public static final Port INSTANCES = add(betweenNodes("instances", 26_051, DERIVED));
    public static final Port DATABASE_TUNNEL = add(betweenNodes("database-tunnel", 26_052, DERIVED));
    public static final Port WORKFLOW = add(http("workflow", 10_003, FOLLOWING, LOOPBACK, CHECKED_TLS));
    public static final Port DATABASE = add(postgres("database", 10_032));
    public static final Port DATABASE_READ = add(postgres("database-read", 10_033));
    public static final Port IDENTITY = add(http("identity", 10_090, FOLLOWING, CHECKED_TLS, PUBLIC_URL));
    public static final Port WEBDAV = add(http("webdav", 10_091, FOLLOWING, HTTPS_IN_PRODUCTION, PUBLIC_URL));

    private PortTable() {}

    public static List<Port> all() {
        return List.copyOf(ROWS);
    }

    public static List<Port> numbered(Port.Numbering numbering) {
        return ROWS.stream().filter(port -> port.numbering() == numbering).toList();
    }

    public static Optional<Port> named(String name) {
        return ROWS.stream().filter(port -> port.name().equals(name)).findFirst();
    }

    public static List<String> publicUrlKeys() {
        return ROWS.stream().flatMap(port -> port.publicUrlKey().stream()).toList();
    }

    /** The numbers on which a node listens together with the other nodes of its machine. */
    public static Set<Integer> sharedNumbers(Config config) {
        return Stream.concat(Stream.of(GATEWAY), numbered(FOLLOWING).stream()).map(port -> port.shared(config))
                .filter(number -> number != 0).collect(Collectors.toUnmodifiableSet());
    }

    private static Port storage(String name, int usualNumber) {
        return http(name, usualNumber, PLANNED, LOOPBACK, CHECKED_TLS).withTlsKey("storage");
    }

    private static Port postgres(String name, int usualNumber) {
        return forClients("postgresql://", name, usualNumber, FOLLOWING, LOOPBACK).withTlsKey("database");
    }

    private static Port add(Port port) {
        ROWS.add(port);
        return port;
    }
}
