package io.lazuli.network.names;

import io.lazuli.host.PrivateName;
import io.lazuli.network.rules.AddressPlan;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The addresses that one project's code has got for private names. A name keeps its address, because clients cache it. Each
 * project has its own table, so that none can fill another's. Any thread.
 */
public final class NameTable {

    private final AddressPlan plan;
    private final Map<PrivateName, InetAddress> addresses = new HashMap<>();
    private final Map<InetAddress, PrivateName> names = new HashMap<>();

    public NameTable(AddressPlan plan) {
        this.plan = plan;
    }

    /** It is the same on all nodes unless two names collide, and empty if the table is full. */
    public synchronized Optional<InetAddress> addressOf(PrivateName name) {
        for (int slot = name.toString().hashCode(); !addresses.containsKey(name) && !isFull(); slot++) {
            InetAddress address = plan.name(Math.floorMod(slot, AddressPlan.MAX_NAMES));
            if (names.putIfAbsent(address, name) == null) {
                addresses.put(name, address);
            }
        }
        return Optional.ofNullable(addresses.get(name));
    }

    public synchronized Optional<PrivateName> nameAt(InetAddress address) {
        return Optional.ofNullable(names.get(address));
    }

    /** A full table forgets the names that do not exist any more. */
    public synchronized void makeRoom(Predicate<PrivateName> exists) {
        if (isFull()) {
            addresses.keySet().removeIf(exists.negate());
            names.values().retainAll(addresses.keySet());
        }
    }

    /** Half of the addresses stay free, so that the search for one is short. */
    private boolean isFull() {
        return names.size() >= AddressPlan.MAX_NAMES / 2;
    }
}
