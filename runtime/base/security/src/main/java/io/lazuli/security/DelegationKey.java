package io.lazuli.security;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/**
 * What a user delegation key says of itself. Its value follows from that and from a secret of its owner, so no key is stored.
 * Source: "Get User Delegation Key" of the Azure Storage REST reference.
 *
 * @param ownerId {@code skoid}
 * @param tenantId {@code sktid}
 * @param start {@code skt}
 * @param expiry {@code ske}
 * @param service {@code sks}, which is {@code b} or {@code q}
 * @param version {@code skv}
 */
public record DelegationKey(String ownerId, String tenantId, String start, String expiry, String service, String version) {

    public static final Duration MAX_LIFE = Duration.ofDays(7);

    /** The times are cut to seconds, because SDKs write them so into signatures. */
    public static DelegationKey of(
            String ownerId, String tenantId, Instant start, Instant expiry, StorageService service, String version) {
        return new DelegationKey(ownerId, tenantId, start.truncatedTo(ChronoUnit.SECONDS).toString(),
                expiry.truncatedTo(ChronoUnit.SECONDS).toString(), String.valueOf(service.code()), version);
    }

    /**
     * It depends on the instants, not on how a client writes them.
     *
     * @throws RefusedException if a time cannot be read
     */
    public byte[] value(String account, SigningKey secret) {
        return secret.sign(String.join("\n", "user delegation key", account, ownerId, tenantId,
                String.valueOf(SasTerms.millis("skt", start)), String.valueOf(SasTerms.millis("ske", expiry)), service, version));
    }
}
