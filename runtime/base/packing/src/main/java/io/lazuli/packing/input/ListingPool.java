package io.lazuli.packing.input;

import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Shares the heap for lists of files among tenants. The size of a list is known only while it is read, so a thread opens an
 * {@link Account}, and the readers {@link #charge} it. Small lists never wait. Larger ones need a permit, of which a tenant has
 * at most one, and only one of those can grow without a further bound.
 */
public final class ListingPool {

    /** The pool of this process. */
    public static final ListingPool SHARED = new ListingPool(Duration.ofMinutes(10));

    /** About 5,000 files. The uploads and builds in progress bound how many such lists there are. */
    public static final long SMALL_BYTES = 4L << 20;
    /** About 50,000 files. */
    public static final long MEDIUM_BYTES = 40L << 20;
    private static final int MAX_PERMITS = 3;
    private static final int BYTES_PER_ITEM = 250;
    private static final ThreadLocal<Account> OF_THREAD = new ThreadLocal<>();

    private final Duration maxWait;
    private final Lock lock = new ReentrantLock();
    private final Condition released = lock.newCondition();
    private final Permits medium = new Permits(MAX_PERMITS);
    private final Permits large = new Permits(1);

    /** Others have had the turn for the whole wait. */
    public static final class BusyException extends RuntimeException {

        private static final long serialVersionUID = 1;

        public BusyException(String message) {
            super(message);
        }
    }

    /** @param maxWait for a permit */
    public ListingPool(Duration maxWait) {
        this.maxWait = maxWait;
    }

    /**
     * The same thread must close it, and until then wait for no other thread that reads lists. Inside another account it becomes
     * a part of that one.
     *
     * @param tenant such as {@code project/shop}; empty for the cloud's owners
     */
    public Account open(String tenant) {
        Account account = new Account(tenant, OF_THREAD.get());
        OF_THREAD.set(account);
        return account;
    }

    /**
     * Blocks until the thread's account may have so much more. The command line opens none, and never waits.
     *
     * @throws BusyException after the longest wait
     */
    public static void charge(long bytes) {
        Account account = OF_THREAD.get();
        if (account != null) {
            account.bytes += bytes;
            account.outermost.grow(account.bytes);
        }
    }

    /** The same for a file, folder or link whose path and target have so many characters. */
    public static void chargeItem(int chars) {
        charge(BYTES_PER_ITEM + (long) Character.BYTES * chars);
    }

    /** The lists that one thread holds. */
    public final class Account implements AutoCloseable {

        private final String tenant;
        private final Account outer;
        private final Account outermost;
        private long bytes;
        private long allowedBytes = SMALL_BYTES;

        private Account(String tenant, Account outer) {
            this.tenant = tenant;
            this.outer = outer;
            this.outermost = outer == null ? this : outer.outermost;
            this.bytes = outer == null ? 0 : outer.bytes;
        }

        private void grow(long neededBytes) {
            while (neededBytes > allowedBytes) {
                (allowedBytes == SMALL_BYTES ? medium : large).acquire(this);
                allowedBytes = allowedBytes == SMALL_BYTES ? MEDIUM_BYTES : Long.MAX_VALUE;
            }
        }

        @Override
        public void close() {
            if (outer != null) {
                OF_THREAD.set(outer);
                return;
            }
            OF_THREAD.remove();
            lock.lock();
            try {
                medium.holders.remove(this);
                large.holders.remove(this);
                released.signalAll();
            } finally {
                lock.unlock();
            }
        }
    }

    /** They go out in the order of the requests, but not to a tenant that has one. Guarded by the lock. */
    private final class Permits {

        private final int max;
        private final Set<Account> holders = new HashSet<>();
        private final Set<Account> waiting = new LinkedHashSet<>();

        Permits(int max) {
            this.max = max;
        }

        void acquire(Account account) {
            lock.lock();
            try {
                waiting.add(account);
                for (long nanos = maxWait.toNanos(); !isNext(account); nanos = released.awaitNanos(nanos)) {
                    if (nanos <= 0) {
                        throw new BusyException(
                                "the node is busy with other large folders; try again, or leave out files that are not needed");
                    }
                }
                holders.add(account);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new CompletionException(e);
            } finally {
                waiting.remove(account);
                released.signalAll();
                lock.unlock();
            }
        }

        private boolean isNext(Account account) {
            return holders.size() < max && waiting.stream()
                    .filter(each -> holders.stream().noneMatch(holder -> holder.tenant.equals(each.tenant)))
                    .limit(1).anyMatch(account::equals);
        }
    }
}
