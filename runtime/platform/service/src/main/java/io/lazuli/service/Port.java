package io.lazuli.service;

import com.typesafe.config.Config;
import io.lazuli.kernel.HostPort;
import io.lazuli.kernel.SettingsException;
import io.lazuli.kernel.SettingsReader;
import io.lazuli.net.tls.TlsMode;
import java.util.Optional;
import java.util.function.ToIntFunction;

/**
 * A port of a service. The status of a node names it.
 *
 * @param name the last part of its key {@code lazuli.ports.NAME}
 * @param usualNumber on the first node of a machine; no two ports have the same last two digits
 * @param scheme of its address, such as {@code http://}; empty for a port between nodes
 * @param rule for a port that has no key: gives its number, or 0 if the node does not open it
 */
public record Port(String name, int usualNumber, String scheme, Optional<ToIntFunction<Config>> rule) {

    private static final int MAX_NUMBER = 65_535;
    /** Every released configuration has this port, so it tells the offset of all. */
    private static final Port LANDMARK = http("queue", 10_001);

    public static Port http(String name, int usualNumber) {
        return new Port(name, usualNumber, "http://", Optional.empty());
    }

    public static Port betweenNodes(String name, int usualNumber) {
        return new Port(name, usualNumber, "", Optional.empty());
    }

    public Port derivedBy(ToIntFunction<Config> other) {
        return new Port(name, usualNumber, scheme, Optional.of(other));
    }

    /**
     * Its number on the node with this configuration. Without its key it follows the offset of the node's other ports, because
     * files of earlier releases are never rewritten.
     *
     * @throws SettingsException if the result is no port
     */
    public int number(Config config) {
        if (rule.isPresent()) {
            return rule.get().applyAsInt(config);
        }
        String key = "lazuli.ports." + name;
        if (config.hasPath(key) || name.equals(LANDMARK.name)) {
            return new SettingsReader(config).intIn(key, 1, MAX_NUMBER);
        }
        int number = usualNumber + LANDMARK.number(config) - LANDMARK.usualNumber;
        if (number < 1 || number > MAX_NUMBER) {
            throw new SettingsException(key, "must be set, because the offset of the other ports would make it " + number);
        }
        return number;
    }

    /** Where others reach it. */
    public String address(String host, Config config) {
        String used = scheme.equals("http://") ? TlsMode.schemeOf(config, name) + "://" : scheme;
        return used + new HostPort(host, number(config));
    }
}
