package io.lazuli.kernel.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Where the voters of the store are reached after their machines have got other addresses. A voter's name is the
 * {@code host:port} that its Raft port had first. Logs, snapshots and rows hold that name, so it never changes.
 *
 * <p>Each address has exactly one name. A node at an address that a voter has left cannot be called after it. It gets the
 * name that has become free instead: with {@code A=B}, the node at A is called B.
 */
public final class MovedAddresses {

    public static final String KEY = "lazuli.cloud.moved";
    public static final MovedAddresses NONE = new MovedAddresses(Map.of());

    private static final String ADDRESS = "([^\\s:=]+:([1-9][0-9]{0,4}))";
    private static final Pattern ENTRY = Pattern.compile("\\s*" + ADDRESS + "\\s*=\\s*" + ADDRESS + "\\s*");
    private static final int MAX_PORT = 65_535;

    private final Map<String, String> addressesByName = new HashMap<>();
    private final Map<String, String> namesByAddress = new HashMap<>();

    private MovedAddresses(Map<String, String> moves) {
        addressesByName.putAll(moves);
        moves.forEach((name, address) -> namesByAddress.put(address, name));
        for (String left : moves.keySet()) {
            if (!namesByAddress.containsKey(left)) {
                String free = left;
                while (moves.containsKey(free)) {
                    free = moves.get(free);
                }
                addressesByName.put(free, left);
                namesByAddress.put(left, free);
            }
        }
    }

    /** @throws ConfigException if the setting is wrong */
    public static MovedAddresses of(Config config) {
        return config.hasPath(KEY) ? parse(config.getStringList(KEY)) : NONE;
    }

    /** @throws ConfigException if an entry is not {@code OLD=NEW}, or two have the same address on the same side */
    public static MovedAddresses parse(List<String> entries) {
        Map<String, String> moves = new HashMap<>();
        for (String entry : entries) {
            Matcher parts = ENTRY.matcher(entry);
            if (!parts.matches() || Math.max(Integer.parseInt(parts.group(2)), Integer.parseInt(parts.group(4))) > MAX_PORT) {
                throw new ConfigException.BadValue(
                        KEY, "must be a list of OLD=NEW, each the host:port of a Raft port, not '" + entry + "'");
            }
            if (moves.containsKey(parts.group(1)) || moves.containsValue(parts.group(3))) {
                throw new ConfigException.BadValue(
                        KEY, "must have one entry for each node, but '" + entry + "' repeats an address");
            }
            moves.put(parts.group(1), parts.group(3));
        }
        return new MovedAddresses(moves);
    }

    /** Where the voter of this name is reached. */
    public String addressOf(String name) {
        return addressesByName.getOrDefault(name, name);
    }

    /** The name of the voter whose Raft port has this address. */
    public String nameAt(String address) {
        return namesByAddress.getOrDefault(address, address);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof MovedAddresses moved && addressesByName.equals(moved.addressesByName);
    }

    @Override
    public int hashCode() {
        return addressesByName.hashCode();
    }
}
