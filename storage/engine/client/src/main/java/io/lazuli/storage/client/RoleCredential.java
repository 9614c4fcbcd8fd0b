package io.lazuli.storage.client;

import io.lazuli.kernel.Clock;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;

/** Of Lazuli's own code in a role's process: the account's key while there is one that works, then the deployment's token. */
public final class RoleCredential implements Credential {

    /** A token lasts half an hour at least. The rest of that time bridges a node that cannot give the next. */
    private static final Duration RENEW_AFTER = Duration.ofMinutes(10);
    private static final Duration USABLE_FOR = Duration.ofMinutes(29);

    /** Gets the deployment's token for storage. Blocks. */
    public interface Tokens {
        String fetch() throws IOException;
    }

    private record Held(String token, long fetchedNanos) {}

    private final Tokens tokens;
    private final Clock machine;
    private final Credential bearer = Credential.bearer(this::token);
    private final ReentrantLock fetching = new ReentrantLock();
    private volatile Optional<Credential> key;
    private volatile Optional<Held> held = Optional.empty();

    /** @param key empty for a role with an identity */
    public RoleCredential(Optional<Credential> key, Tokens tokens, Clock machine) {
        this.key = key;
        this.tokens = tokens;
        this.machine = machine;
    }

    @Override
    public Signed sign(String method, URI uri, Map<String, String> headers) {
        return key.orElse(bearer).sign(method, uri, headers);
    }

    @Override
    public boolean learnsFrom(StorageAnswer answer) {
        if (answer.areKeysOff()) {
            key = Optional.empty();
            return true;
        }
        if (key.isEmpty() && answer.status() == HttpURLConnection.HTTP_UNAUTHORIZED) {
            held = Optional.empty();
            return true;
        }
        return key.filter(signing -> signing.learnsFrom(answer)).isPresent();
    }

    /** While one caller renews the token, the others go on with the old one. */
    private String token() {
        Optional<String> usable = youngerThan(USABLE_FOR);
        if (usable.isEmpty()) {
            fetching.lock();
        } else if (youngerThan(RENEW_AFTER).isPresent() || !fetching.tryLock()) {
            return usable.get();
        }
        try {
            Optional<String> fresh = youngerThan(RENEW_AFTER);
            return fresh.isPresent() ? fresh.get() : fetch();
        } catch (IOException e) {
            return usable.orElseThrow(() -> new UncheckedIOException(e));
        } finally {
            fetching.unlock();
        }
    }

    private String fetch() throws IOException {
        String token = tokens.fetch();
        held = Optional.of(new Held(token, machine.nanos()));
        return token;
    }

    private Optional<String> youngerThan(Duration age) {
        return held.filter(known -> machine.nanos() - known.fetchedNanos() < age.toNanos()).map(Held::token);
    }
}
