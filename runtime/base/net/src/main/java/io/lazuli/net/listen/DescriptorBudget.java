package io.lazuli.net.listen;

import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;

/**
 * The file descriptors that the clients of all ports of a node may take together. They get the limit, less what the node itself
 * uses, less a reserve for the store and the ports between nodes. It is asked for each connection and stream. Any thread.
 */
public final class DescriptorBudget {

    private static final int RESERVED_PART = 8;
    /** Of a small limit more is reserved: a quarter, up to this number. */
    private static final int SMALL_RESERVE = 256;
    private static final int SMALL_RESERVED_PART = 4;
    /** They come out of the reserve. */
    private static final int MANAGEMENT_CONNECTIONS = 32;

    /** What the connections of a port need. */
    public enum Use {
        DIRECT,
        /** A second descriptor, for the connection to a server. */
        PROXIED,
        /** A few get in when all others are refused. */
        MANAGEMENT
    }

    private final AddressShares shared = new AddressShares(Integer.MAX_VALUE, List.of());
    private final AddressShares management = new AddressShares(MANAGEMENT_CONNECTIONS, List.of());
    private final AtomicLong connections = new AtomicLong();
    private final AtomicLong refusals = new AtomicLong();

    /** There is no limit before the first call. All that is no client's connection counts as the node's own use. */
    public void measured(long limit, long open) {
        long reserve = Math.max(limit / RESERVED_PART, Math.min(SMALL_RESERVE, limit / SMALL_RESERVED_PART));
        long own = Math.max(0, open - connections.get());
        shared.resize(Math.clamp(limit - own - reserve, 0, Integer.MAX_VALUE));
    }

    /** How many connections were refused so far. */
    public long refusals() {
        return refusals.get();
    }

    public boolean isNearlySpent() {
        return shared.isNearlyFull();
    }

    /** For the connection to a server that a further stream of an admitted connection may need. */
    boolean tryAcquireOne(InetAddress client, Predicate<InetAddress> isProxy) {
        boolean acquired = shared.tryAcquire(client, 1, isProxy);
        if (!acquired) {
            refusals.incrementAndGet();
        }
        return acquired;
    }

    void releaseOne(InetAddress client) {
        shared.release(client);
    }

    /** Returns what gives the descriptors back, or nothing if the connection is refused. */
    public Optional<Runnable> tryAcquire(InetAddress client, Use use, Predicate<InetAddress> isProxy) {
        int descriptors = use == Use.PROXIED ? 2 : 1;
        for (AddressShares pool : use == Use.MANAGEMENT ? List.of(shared, management) : List.of(shared)) {
            if (pool.tryAcquire(client, descriptors, isProxy)) {
                connections.incrementAndGet();
                return Optional.of(() -> {
                    connections.decrementAndGet();
                    pool.release(client, descriptors);
                });
            }
        }
        refusals.incrementAndGet();
        return Optional.empty();
    }
}
