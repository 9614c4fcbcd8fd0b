package io.lazuli.identity.device;

import io.lazuli.api.Resource;
import io.lazuli.identity.directory.Fact.User;
import io.lazuli.identity.directory.Randoms;
import io.lazuli.identity.token.ClearingCache;
import io.lazuli.identity.token.DirectoryLease;
import io.lazuli.identity.token.IdentityExecutor;
import io.lazuli.identity.token.Snapshot;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.pacing.TokenBuckets;
import io.lazuli.security.identity.DevicePasswords;
import io.lazuli.security.identity.IdentityException;
import io.lazuli.security.identity.Login;
import io.lazuli.security.identity.Principal;
import io.lazuli.security.identity.SecondLook;
import io.lazuli.service.Samples;
import io.lazuli.service.audit.AuditEntry;
import io.lazuli.service.audit.AuditTrail;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks device passwords. A user's devices are read once for each revision of the directory. Guesses count for an address and
 * never for a user, and a password that was accepted from an address is not held up by them. Any thread.
 */
public final class DeviceChecks implements DevicePasswords {

    /** An address may send so many different wrong passwords at once, and then one in an interval. */
    private static final int GUESSES = 20;
    private static final long GUESS_INTERVAL_MILLIS = 3_000;
    private static final int MAX_ADDRESSES = 8_192;
    private static final int MAX_READS = 512;
    private static final long MAX_CACHED_CHARACTERS = 4 << 20;
    /** About the size of a login or a device. */
    private static final int ENTRY_CHARACTERS = 200;
    private static final long USE_INTERVAL_MILLIS = TimeUnit.HOURS.toMillis(1);
    private static final Logger LOG = LoggerFactory.getLogger(DeviceChecks.class);

    private record OfUser(long revision, List<Device> devices) {}

    private record Found(long revision, Device device, Principal principal) {}

    private final DirectoryLease lease;
    private final DeviceRows rows;
    private final Supplier<AuditTrail> audit;
    private final Clock clock;
    private final IdentityExecutor executor = new IdentityExecutor("checks of device passwords", MAX_READS);
    private final TokenBuckets guesses = new TokenBuckets(GUESSES, GUESS_INTERVAL_MILLIS, MAX_ADDRESSES);
    private final ClearingCache<OfUser> devices = new ClearingCache<>(MAX_CACHED_CHARACTERS);
    /** By the digest of address, user and password. */
    private final ClearingCache<DeviceLogin> accepted = new ClearingCache<>(MAX_CACHED_CHARACTERS);
    /** The same. A device that repeats its old password does not guess. */
    private final ClearingCache<Boolean> refused = new ClearingCache<>(MAX_CACHED_CHARACTERS);
    private final LongAdder refusals = new LongAdder();

    public DeviceChecks(DirectoryLease lease, DeviceRows rows, Supplier<AuditTrail> audit, Clock clock) {
        this.lease = lease;
        this.rows = rows;
        this.audit = audit;
        this.clock = clock;
    }

    @Override
    public CompletableFuture<Login> verify(String user, String password, String client) {
        String key = Randoms.digest(client + " " + user.length() + " " + user + password);
        DeviceLogin known = accepted.get(key);
        if (known == null && !mayGuess(client)) {
            refusals.increment();
            return CompletableFuture.failedFuture(IdentityException.unavailable(
                    "too many wrong passwords have come from your address; try again in a moment"));
        }
        DeviceLogin login = known != null ? known : new DeviceLogin(user, PasswordText.lettersOf(password).map(Randoms::digest));
        return login.current().<Login>thenApply(principal -> {
            if (known == null) {
                accepted.put(key, login, ENTRY_CHARACTERS + user.length());
            }
            login.noteUse(client);
            return login;
        }).whenComplete((admitted, failure) -> {
            if (failure != null && SecondLook.isRefusal(failure)) {
                noteRefusal(key, user, client);
            }
        });
    }

    private synchronized boolean mayGuess(String client) {
        return guesses.allows(client, clock.nanos());
    }

    private void noteRefusal(String key, String user, String client) {
        synchronized (this) {
            if (refused.get(key) != null) {
                return;
            }
            refused.put(key, true, 0);
            guesses.charge(client, clock.nanos());
        }
        refusals.increment();
        // A name that nobody has may be a password in the wrong field.
        String principal = DeviceUsers.named(lease.last().directory(), user).stream().findFirst()
                .map(found -> "user/" + found.name()).orElse("");
        record(AuditEntry.Kind.REFUSAL, principal, client, "", 401, "WrongDevicePassword");
    }

    private void record(AuditEntry.Kind kind, String principal, String client, String detail, int status, String code) {
        audit.get().record(new AuditEntry(
                kind, principal, client, "WebDAV sign-in", "/", Resource.CLOUD.toString(), "", detail, status, code));
    }

    public void addTo(Samples samples) {
        samples.counter("lazuli.identity.device.refusals", "Wrong device passwords, and tries that were held up", refusals.sum());
    }

    /** It blocks. */
    private List<Device> devicesOf(User user, long revision) {
        if (devices.get(user.id()) instanceof OfUser known && known.revision() >= revision) {
            return known.devices();
        }
        List<Device> read = rows.of(user.id());
        return devices.put(user.id(), new OfUser(revision, read), ENTRY_CHARACTERS * (read.size() + 1)).devices();
    }

    /** One password. It finds its user anew in each revision of the directory. */
    private final class DeviceLogin implements Login {

        private final String user;
        private final Optional<String> digest;
        private final AtomicLong notedAtMillis = new AtomicLong();
        /** Null until it was accepted. */
        private volatile Found found;

        DeviceLogin(String user, Optional<String> digest) {
            this.user = user;
            this.digest = digest;
        }

        @Override
        public CompletableFuture<Principal> current() {
            return SecondLook.judge(lease.leased().thenCompose(this::in), this::newest, Function.identity());
        }

        @Override
        public CompletableFuture<Principal> newest() {
            return lease.newest().thenCompose(this::in);
        }

        private CompletableFuture<Principal> in(Snapshot snapshot) {
            Found last = found;
            return last != null && last.revision() == snapshot.directory().revision()
                    && clock.epochMillis() < last.device().endMillis()
                    ? CompletableFuture.completedFuture(last.principal()) : executor.run(() -> find(snapshot));
        }

        private Principal find(Snapshot snapshot) {
            long revision = snapshot.directory().revision();
            for (User candidate : DeviceUsers.named(snapshot.directory(), user)) {
                for (Device device : devicesOf(candidate, revision)) {
                    if (digest.filter(given -> Randoms.same(given, device.digest())).isPresent()) {
                        Principal principal = snapshot.active(candidate.id());
                        requireActive(device.state(snapshot.directory().validityOf(candidate.id()), clock.epochMillis()));
                        found = new Found(revision, device, principal);
                        return principal;
                    }
                }
            }
            throw IdentityException.refused("the user or the device password is wrong; 'lazuli device add NAME' makes one");
        }

        private static void requireActive(Device.State state) {
            if (state != Device.State.ACTIVE) {
                throw IdentityException.refused("this device password has "
                        + (state == Device.State.EXPIRED ? "expired" : "ended with all sessions of its user")
                        + "; make a new one");
            }
        }

        /** No request waits for it. */
        void noteUse(String client) {
            long nowMillis = clock.epochMillis();
            long noted = notedAtMillis.get();
            if (Math.abs(nowMillis - noted) < USE_INTERVAL_MILLIS || !notedAtMillis.compareAndSet(noted, nowMillis)) {
                return;
            }
            Found used = found;
            record(AuditEntry.Kind.DATA, used.principal().text(), client, "device " + used.device().name(), 200, "");
            executor.run(() -> {
                rows.used(used.device(), nowMillis);
                return null;
            }).exceptionally(failure -> {
                LOG.debug("the use of a device password was not stored", failure);
                return null;
            });
        }

        @Override
        public long issuedAtMillis() {
            return found.device().createdAtMillis();
        }

        @Override
        public long expiresAtMillis() {
            return found.device().endMillis();
        }
    }
}
