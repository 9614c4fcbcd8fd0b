package io.lazuli.database.proxy;

import io.lazuli.database.model.Definition;
import io.lazuli.database.model.ReaderLogin;
import io.lazuli.database.model.Topology.Route;
import io.lazuli.kernel.ports.Port;
import io.lazuli.kernel.ports.PortTable;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** A startup message. A server gets it encoded anew, with each parameter once, so it reads what the proxy has checked. */
record Startup(int version, Map<String, String> parameters) {

    private static final int MAJOR_VERSION = 3;
    private static final Set<String> FALSE = Set.of("false", "off", "no", "0", "f", "n");

    /** Of a repeated parameter the last counts, as in PostgreSQL. Empty if the packet is no startup message of protocol 3. */
    static Optional<Startup> parse(Packet packet) {
        String[] words = packet.body().split("\0", -1);
        Map<String, String> parameters = new LinkedHashMap<>();
        int next = 0;
        for (; next + 1 < words.length && !words[next].isEmpty(); next += 2) {
            parameters.put(words[next], words[next + 1]);
        }
        boolean terminated = next == words.length - 2 && words[next + 1].isEmpty();
        return terminated && packet.code() >>> Short.SIZE == MAJOR_VERSION
                ? Optional.of(new Startup(packet.code(), parameters)) : Optional.empty();
    }

    String database() {
        String named = parameters.getOrDefault("database", "");
        return named.isEmpty() ? user() : named;
    }

    /** The name of the database whose servers get this connection. Tools invent the names of scratch databases. */
    String routeName(Map<String, Route> routes) {
        return scratchOwner(routes).orElse(database());
    }

    private Optional<String> scratchOwner(Map<String, Route> routes) {
        String user = user();
        String owned = user.substring(0, Math.max(0, user.lastIndexOf('_')));
        return Optional.ofNullable(routes.get(owned)).filter(Route::scratch).map(route -> owned)
                .filter(name -> user.equals(Definition.login(name, 0)) || user.equals(Definition.login(name, 1)));
    }

    private String user() {
        return parameters.getOrDefault("user", "");
    }

    /** Why no server may get this message. */
    Optional<Farewell> refusal() {
        if (user().isEmpty()) {
            return Optional.of(Farewell.NO_USER);
        }
        if (user().equals(Definition.ADMIN) || user().equals(ReaderLogin.NAME)) {
            return Optional.of(Farewell.ADMIN);
        }
        boolean replicates = !FALSE.contains(parameters.getOrDefault("replication", "off").toLowerCase(Locale.ROOT));
        return replicates ? Optional.of(Farewell.REPLICATION) : Optional.empty();
    }

    /** Tools create their databases from {@code postgres}, but the cloud relies on having that for itself. */
    Packet packetFor(Port port) {
        Map<String, String> sent = new LinkedHashMap<>(parameters);
        sent.replace("database", "postgres", Definition.SCRATCH_ENTRY);
        if (port.equals(PortTable.DATABASE_READ)) {
            sent.putIfAbsent("default_transaction_read_only", "on");
        }
        StringBuilder body = new StringBuilder();
        sent.forEach((name, value) -> body.append(name).append('\0').append(value).append('\0'));
        return new Packet(version, body.append('\0').toString());
    }
}
