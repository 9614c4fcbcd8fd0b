package io.lazuli.gateway.policy;

import io.lazuli.kernel.Clock;
import io.lazuli.kernel.Failures;
import io.lazuli.kernel.files.Sha256;
import io.lazuli.service.keys.SecretValues;
import io.lazuli.spec.web.SitePassword;
import io.lazuli.spec.web.WebRoleInfo;
import java.security.MessageDigest;
import java.text.Normalizer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * The passwords of the deployments in the catalog. Each is read once, when the catalog names it, and kept as a SHA-256 digest.
 * Digests never leave the memory, so a slow hash would protect nothing. Thread-safe, and no method blocks.
 */
public final class SitePasswords {

    /** After a failure, reads of one secret begin at least so far apart, however many requests come. */
    public static final long RETRY_MILLIS = 2_000;

    private static final Logger LOG = LoggerFactory.getLogger(SitePasswords.class);
    private static final long READ_TIMEOUT_SECONDS = 10;

    /** RFC 7617 asks clients for the normal form C, but most send what was typed. */
    private record Digests(byte[] asStored, byte[] normalized) {

        static Digests of(String value) {
            return new Digests(Sha256.bytesOf(value), Sha256.bytesOf(Normalizer.normalize(value, Normalizer.Form.NFC)));
        }

        boolean contain(byte[] digest) {
            return MessageDigest.isEqual(asStored, digest) || MessageDigest.isEqual(normalized, digest);
        }
    }

    private record Read(CompletableFuture<Digests> digests, long startNanos) {}

    private final Clock clock;
    private final Map<SitePassword, Read> reads = new ConcurrentHashMap<>();
    private volatile SecretValues secrets = SecretValues.NONE;

    public SitePasswords(Clock clock) {
        this.clock = clock;
    }

    public void readFrom(SecretValues source) {
        secrets = source;
    }

    public void update(List<WebRoleInfo> roles) {
        Set<SitePassword> named = roles.stream().flatMap(role -> role.password().stream()).collect(Collectors.toSet());
        reads.keySet().retainAll(named);
        named.forEach(this::read);
    }

    /** Repeats the reads that have failed. */
    public void retryFailed() {
        reads.keySet().forEach(this::read);
    }

    /** Compares in constant time. The result is mostly complete at once, and fails if the secret cannot be read. */
    public CompletableFuture<Boolean> matches(SitePassword password, byte[] presented) {
        byte[] digest = Sha256.newDigest().digest(presented);
        return read(password).digests().thenApply(known -> known.contain(digest));
    }

    private Read read(SitePassword password) {
        Read known = reads.get(password);
        return isCurrent(known) ? known
                : reads.compute(password, (same, former) -> isCurrent(former) ? former : begin(password, former == null));
    }

    private boolean isCurrent(Read read) {
        return read != null && (!read.digests().isCompletedExceptionally()
                || clock.nanos() - read.startNanos() < TimeUnit.MILLISECONDS.toNanos(RETRY_MILLIS));
    }

    private Read begin(SitePassword password, boolean first) {
        String name = password.secret().name();
        int version = password.secret().version();
        CompletableFuture<Optional<String>> value = CompletableFuture.completedFuture(secrets)
                .thenComposeAsync(source -> source.value(password.project(), name, version), Thread::startVirtualThread);
        return new Read(value.orTimeout(READ_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .thenApply(found -> Digests.of(found.orElseThrow(() -> new IllegalStateException("it has no value"))))
                .whenComplete((digests, failure) -> {
                    if (failure != null) {
                        LOG.atLevel(first ? Level.WARN : Level.DEBUG).log("The gateway lets no visitor in until it can read"
                                + " version {} of the secret {} of project {}: {}", version, name, password.project(),
                                Failures.cause(failure).toString());
                    }
                }), clock.nanos());
    }
}
