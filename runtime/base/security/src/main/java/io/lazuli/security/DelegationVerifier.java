package io.lazuli.security;

import io.lazuli.kernel.Clock;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Verifies signatures by user delegation keys. It remembers the values of the last {@link SasVerifier#MAX_REMEMBERED} keys
 * that have made a good one. Any thread.
 */
public final class DelegationVerifier {

    private final StorageService service;
    private final Clock clock;
    private final Map<Origin, SigningKey> values = SasVerifier.newMemory();

    /** Secrets are compared by identity, so a value is derived anew when the directory has changed. */
    private record Origin(String account, DelegationKey key, SigningKey secret) {}

    public DelegationVerifier(StorageService service, Clock clock) {
        this.service = service;
        this.clock = clock;
    }

    /**
     * What the signature grants if it is genuine, which {@link #isGenuine} must tell. It needs no secret, so a signature
     * that has ended costs no look into the directory.
     *
     * @param sourceIp asked only if the signature limits it
     * @throws RefusedException unless it and its key are in time, and it covers where the request comes from
     */
    public SasGrant claimedBy(DelegatedSas sas, Supplier<String> sourceIp, boolean https) {
        long nowMillis = clock.epochMillis();
        DelegationKey key = sas.key();
        long keyEndMillis = SasTerms.millis("ske", key.expiry());
        if (nowMillis < SasTerms.millis("skt", key.start()) || nowMillis >= keyEndMillis) {
            throw RefusedException.failed("The user delegation key is not valid at " + HttpDates.format(nowMillis) + ".");
        }
        SasTerms terms = SasTerms.of(sas.terms());
        SasGrant grant = new SasGrant(terms, service, null).inTimeAt(nowMillis).endingBy(keyEndMillis);
        terms.requireOrigin(sourceIp, https);
        return grant;
    }

    /** @param secret of the key's owner in this account */
    public boolean isGenuine(DelegatedSas sas, String signature, String account, SigningKey secret) {
        Origin origin = new Origin(account, sas.key(), secret);
        SigningKey known = values.get(origin);
        SigningKey value = known == null ? new SigningKey(sas.key().value(account, secret)) : known;
        boolean genuine = value.matches(sas.stringToSign(account), SasVerifier.decode(signature));
        if (genuine && known == null) {
            values.put(origin, value);
        }
        return genuine;
    }
}
