package io.lazuli.gateway.address;

import io.lazuli.gateway.address.AddressPriority.Fitness;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Decides how much one node wants the virtual address. It has no clock. Thread-safe. */
final class AddressClaim {

    /** The other machines need so long to send VRRP to a new peer. Until then it would take itself for the only one. */
    static final long INTRODUCTION_NANOS = TimeUnit.SECONDS.toNanos(5);
    /** A holder that yields ends its clients' connections for so long. If it keeps the address, nobody has taken it. */
    static final long YIELD_NANOS = TimeUnit.SECONDS.toNanos(8);
    /** The machine's service reads no more. */
    private static final int MAX_PEERS = 100;
    private static final int MAX_PORTS = 2_000;

    /** @param serves whether the gateway listens */
    record Observation(boolean serves, Fitness fitness, boolean holds) {}

    private final String node;
    private SortedMap<String, String> peers = new TreeMap<>();
    private long listedAtNanos;
    private Observation last = new Observation(false, Fitness.STOPPING, false);
    private boolean hasWorsened;
    private long worsenedAtNanos;
    private long sequence;

    AddressClaim(String node) {
        this.node = node;
    }

    /**
     * @param stored has this node
     * @param added whether the node has just added itself
     */
    synchronized void peersRead(SortedMap<String, String> stored, boolean added, long nowNanos) {
        if (peers.isEmpty()) {
            listedAtNanos = added && stored.size() > 1 ? nowNanos : nowNanos - INTRODUCTION_NANOS;
        }
        peers = stored;
    }

    synchronized void observe(Observation now, long nowNanos) {
        if (now.holds() && now.fitness().compareTo(last.fitness()) < 0) {
            hasWorsened = true;
            worsenedAtNanos = nowNanos;
        }
        last = now;
    }

    synchronized boolean holds() {
        return last.holds();
    }

    /** Whether the address is about to move away, which breaks all connections to it. */
    synchronized boolean yields(long nowNanos) {
        return last.holds() && last.fitness() != Fitness.READY && peers.size() > 1 && hasWorsened
                && nowNanos - worsenedAtNanos < YIELD_NANOS;
    }

    synchronized int priority(long nowNanos) {
        return !last.serves() || peers.isEmpty() || nowNanos - listedAtNanos < INTRODUCTION_NANOS ? AddressPriority.NONE
                : AddressPriority.of(last.fitness(), last.holds(), peers.headMap(node).size());
    }

    /**
     * The next line for the machine's service, whose script an upgrade does not replace. So the form must stay:
     * {@code SEQUENCE;PID;PRIORITY;PEERS;PORTS;SEQUENCE}. Lists have commas, and the peers are {@code ?} while they are unknown.
     */
    synchronized String nextLine(long pid, Collection<Integer> publicPorts, long nowNanos) {
        sequence++;
        List<String> others =
                peers.keySet().stream().filter(name -> !name.equals(node)).limit(MAX_PEERS).map(peers::get).toList();
        return sequence + ";" + pid + ";" + priority(nowNanos) + ";" + (peers.isEmpty() ? "?" : String.join(",", others)) + ";"
                + publicPorts.stream().sorted().limit(MAX_PORTS).map(String::valueOf).collect(Collectors.joining(","))
                + ";" + sequence + "\n";
    }
}
