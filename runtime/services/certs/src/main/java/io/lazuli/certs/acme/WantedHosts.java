package io.lazuli.certs.acme;

import io.lazuli.net.certificate.Certificates;
import java.time.Duration;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The names that depend on ACME. They are the same on a node without a DNS hook, which must keep and serve wildcards too. Pure.
 *
 * @param routed hosts and wildcards
 * @param ofPorts hosts of deployments' own ports with TLS, which are never given an ordered wildcard
 * @param own the cloud's own names at the standard ports. No wildcard replaces their certificates, and no limit counts them out
 */
record WantedHosts(Set<String> routed, Set<String> ofPorts, Set<String> own) {

    /** So long before the end of a wildcard that is not being renewed, the hosts below it get certificates of their own. */
    private static final long FALLBACK_MILLIS = Duration.ofDays(7).toMillis();
    private static final long MAX_RENEWAL_DELAY_MILLIS = Duration.ofHours(1).toMillis();

    /** Those that need a certificate of their own. */
    Set<String> toOrder(AcmeState state, long nowMillis) {
        return Stream.concat(own.stream(), routed.stream()).filter(host -> !isServedByWildcard(host, state, nowMillis))
                .collect(Collectors.toSet());
    }

    boolean hasRoomFor(String host, AcmeState state) {
        return own.contains(host) || state.hasRoomFor(host);
    }

    boolean isServedByWildcard(String host, AcmeState state, long nowMillis) {
        return !ofPorts.contains(host) && !own.contains(host) && Certificates.wildcardOver(host).filter(routed::contains)
                .map(state.hosts()::get).filter(wildcard -> isDependable(wildcard, nowMillis)).isPresent();
    }

    private static boolean isDependable(AcmeState.Host wildcard, long nowMillis) {
        boolean onSchedule = wildcard.error().isEmpty() && nowMillis < wildcard.dueMillis() + MAX_RENEWAL_DELAY_MILLIS;
        return wildcard.endMillis() - nowMillis > (onSchedule ? 0 : FALLBACK_MILLIS);
    }
}
