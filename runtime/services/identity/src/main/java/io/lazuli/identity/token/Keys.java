package io.lazuli.identity.token;

import io.lazuli.api.ApiException;
import io.lazuli.identity.directory.Directory;
import io.lazuli.identity.directory.Draft;
import io.lazuli.identity.directory.Fact.Key;
import io.lazuli.identity.directory.Randoms;
import io.lazuli.identity.directory.Secret;
import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.Clock;
import io.lazuli.security.identity.IdentityException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** Makes, rolls and retires the issuer's keys. The first is made when it is first needed. It blocks. */
public record Keys(DirectoryLease lease, Randoms randoms, Clock clock) {

    /** A key is published for so long before it signs, unless a person rolls it. */
    static final long ANNOUNCE_MILLIS = TimeUnit.DAYS.toMillis(1);
    /** What a key has signed or sealed lasts no longer. */
    public static final long MAX_USE_MILLIS = TimeUnit.DAYS.toMillis(14);

    /** A leased snapshot that has a key. */
    public Snapshot founded() {
        Snapshot leased = Blocking.await(lease.leased());
        if (!leased.keys().isEmpty()) {
            return leased;
        }
        Directory seen = lease.now().directory();
        if (lease.now().keys().isEmpty()) {
            // Those that are listed cannot be opened: their master key was given up.
            List<Key> lost = seen.all(Key.class).toList();
            add(Optional.empty(), 0, draft -> draft.before().all(Key.class).allMatch(lost::contains), key -> true);
        }
        Snapshot founded = lease.now();
        if (founded.keys().isEmpty()) {
            throw IdentityException.unavailable("the issuer has no key yet; try again");
        }
        return founded;
    }

    public OpenKey signer() {
        return founded().signer(clock.epochMillis());
    }

    /** @param revoke whether all earlier keys go at once */
    public void roll(boolean revoke) {
        Optional<OpenKey> predecessor = revoke ? Optional.empty() : lease.now().keys().stream().findFirst();
        long nowMillis = clock.epochMillis();
        add(predecessor, 0, draft -> {
            if (predecessor.filter(key -> draft.before().find(Key.class, key.fact().id()).isEmpty()).isPresent()) {
                throw ApiException.busy("the keys are being replaced");
            }
            return true;
        }, key -> predecessor.isEmpty() || key.signsFromMillis() > nowMillis);
    }

    /** Announces a successor for a key that is old enough, and drops those that nothing needs. */
    public void maintain(long lifetimeMillis) {
        List<OpenKey> keys = lease.now().keys();
        long settledMillis = clock.settledMillis();
        if (keys.isEmpty()) {
            return;
        }
        Key last = keys.getLast().fact();
        if (last.signsFromMillis() + lifetimeMillis - ANNOUNCE_MILLIS <= settledMillis) {
            add(Optional.of(keys.getLast()), ANNOUNCE_MILLIS, draft -> draft.before().all(Key.class)
                    .max(Comparator.comparingLong(Key::signsFromMillis)).equals(Optional.of(last)), key -> false);
        }
        for (int i = 1; i < keys.size(); i++) {
            Key retired = keys.get(i - 1).fact();
            if (keys.get(i).fact().signsFromMillis() + MAX_USE_MILLIS < settledMillis) {
                lease.apply(draft -> drop(draft, retired));
            }
        }
    }

    private void add(Optional<OpenKey> predecessor, long delayMillis, Predicate<Draft> needed, Predicate<Key> dropped) {
        String id = randoms.guid();
        String material = OpenKey.generate(id, predecessor, randoms);
        lease.apply(draft -> {
            if (needed.test(draft)) {
                long nowMillis = clock.epochMillis();
                draft.before().all(Key.class).filter(dropped).forEach(key -> drop(draft, key));
                draft.put(new Key(id, nowMillis, nowMillis + delayMillis));
                draft.putSecret(Secret.KEY, id, material);
            }
        });
    }

    private static void drop(Draft draft, Key key) {
        draft.delete(Key.class, key.id());
        draft.deleteSecret(Secret.KEY, key.id());
    }
}
