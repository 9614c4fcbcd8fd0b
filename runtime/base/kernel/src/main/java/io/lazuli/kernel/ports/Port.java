package io.lazuli.kernel.ports;

import com.typesafe.config.Config;
import io.lazuli.kernel.HostPort;
import io.lazuli.kernel.SettingsException;
import io.lazuli.kernel.SettingsReader;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToIntFunction;

/**
 * A row of the {@link PortTable}.
 *
 * @param name the last part of its key {@code lazuli.ports.NAME}
 * @param usualNumber on the first node of a machine; no two ports of one scheme have the same last two digits
 * @param scheme of its address without TLS, such as {@code http://}; empty for a port between nodes
 * @param tlsKey the last part of the key {@code lazuli.tls.KEY} that has its TLS mode
 * @param rule gives the number of a {@link Numbering#DERIVED} port, or 0 if the node does not open it
 */
public record Port(String name, int usualNumber, String scheme, Numbering numbering, String tlsKey, Set<Trait> traits,
        Optional<ToIntFunction<Config>> rule) {

    /** The distance between the ports of two nodes that {@code lazuli up} has made. */
    public static final int NODE_DISTANCE = 100;

    /** Every released configuration has the queue port, so that port gives the offset of all. */
    static final int USUAL_QUEUE = 10_001;

    private static final String PREFIX = "lazuli.ports.";
    private static final String HTTP = "http://";

    /** Where the number of a port comes from. */
    public enum Numbering {
        /** {@code lazuli up} writes it into {@code node.conf}. The node does not start if the port is taken. */
        PLANNED,
        /**
         * It follows the offset of the queue port unless its key is set, because the files of earlier releases are never
         * rewritten. The nodes of a machine also share one such port. The node only warns if the port is taken.
         */
        FOLLOWING,
        /** Its service computes it from other settings; see {@link Port#derivedBy}. */
        DERIVED
    }

    /** What only some ports for clients have. */
    public enum Trait {
        /** Where it requires TLS, roles and the console get a second port on loopback that does not. */
        LOOPBACK,
        /**
         * The TLS mode that it inherits from {@code lazuli.tls.clients} is checked: the node demands a certificate for it, and
         * {@code up --https} compares it. No new port may have this, because a file that switches off TLS port by port would
         * become invalid.
         */
        CHECKED_TLS,
        /** Outside development mode it takes no plain requests, whatever its TLS mode. */
        HTTPS_IN_PRODUCTION,
        /** The key {@code lazuli.NAME.url} can give its public address. */
        PUBLIC_URL
    }

    public static Port http(String name, int usualNumber, Numbering numbering, Trait... traits) {
        return forClients(HTTP, name, usualNumber, numbering, traits);
    }

    public static Port forClients(String scheme, String name, int usualNumber, Numbering numbering, Trait... traits) {
        return new Port(name, usualNumber, scheme, numbering, name, Set.of(traits), Optional.empty());
    }

    public static Port betweenNodes(String name, int usualNumber, Numbering numbering) {
        return new Port(name, usualNumber, "", numbering, "nodes", Set.of(), Optional.empty());
    }

    public Port withTlsKey(String other) {
        return new Port(name, usualNumber, scheme, numbering, other, traits, rule);
    }

    public Port derivedBy(ToIntFunction<Config> other) {
        return new Port(name, usualNumber, scheme, numbering, tlsKey, traits, Optional.of(other));
    }

    public boolean has(Trait trait) {
        return traits.contains(trait);
    }

    public boolean isForClients() {
        return !scheme.isEmpty();
    }

    public boolean isHttp() {
        return scheme.equals(HTTP);
    }

    public Optional<String> publicUrlKey() {
        return has(Trait.PUBLIC_URL) ? Optional.of("lazuli." + name + ".url") : Optional.empty();
    }

    /**
     * Its number on the node with this configuration.
     *
     * @throws SettingsException if the result is no port
     */
    public int number(Config config) {
        return switch (numbering) {
            case PLANNED -> plannedNumber(config);
            case FOLLOWING -> followingNumber(config);
            case DERIVED -> rule.orElseThrow(() -> new IllegalStateException("only its service knows the port " + name))
                    .applyAsInt(config);
        };
    }

    /**
     * The number that the nodes of this machine share, or 0. Without its key, a following port shares that of the node whose
     * gateway port is the shared one.
     */
    public int shared(Config config) {
        int set = numberOrZero(config, "shared-" + name);
        if (numbering != Numbering.FOLLOWING) {
            return set;
        }
        int sharedGateway = numberOrZero(config, "shared-gateway");
        int distance = numberOrZero(config, "gateway") - sharedGateway;
        boolean usual = sharedGateway != 0 && distance >= 0 && distance % NODE_DISTANCE == 0 && number(config) > distance;
        return set != 0 ? set : usual ? number(config) - distance : 0;
    }

    /** The number that clients are given. */
    public int advertised(Config config) {
        int shared = shared(config);
        return shared != 0 ? shared : number(config);
    }

    /** Whether another port of the same node has this number. */
    public boolean isOfAnotherService(Config config, int number) {
        return config.getConfig("lazuli.ports").entrySet().stream().anyMatch(port -> !port.getKey().endsWith(name)
                && String.valueOf(port.getValue().unwrapped()).equals(Integer.toString(number)));
    }

    private int plannedNumber(Config config) {
        SettingsReader settings = new SettingsReader(config);
        String key = PREFIX + name;
        if (config.hasPath(key)) {
            return settings.intIn(key, 1, HostPort.MAX_PORT);
        }
        int number = usualNumber + settings.intIn(PREFIX + "queue", 1, HostPort.MAX_PORT) - USUAL_QUEUE;
        if (number < 1 || number > HostPort.MAX_PORT) {
            throw new SettingsException(key, "must be set, because the offset of the other ports would make it " + number);
        }
        return number;
    }

    private int followingNumber(Config config) {
        int set = numberOrZero(config, name);
        return set != 0 ? set : Math.min(HostPort.MAX_PORT, numberOrZero(config, "queue") + usualNumber - USUAL_QUEUE);
    }

    private static int numberOrZero(Config config, String port) {
        String key = PREFIX + port;
        return config.hasPath(key) ? new SettingsReader(config).intIn(key, 0, HostPort.MAX_PORT) : 0;
    }
}
