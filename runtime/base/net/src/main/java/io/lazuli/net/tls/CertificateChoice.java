package io.lazuli.net.tls;

import io.lazuli.net.certificate.Certificates;
import io.lazuli.net.certificate.Identity;
import io.lazuli.net.certificate.Issuer;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Which certificate a client gets. Immutable.
 *
 * @param configured of {@code lazuli.tls.certificates}, in their order
 * @param ordered by ACME, by their hosts
 */
record CertificateChoice(
        List<Identity> configured, Map<String, Identity> ordered, Optional<Issuer> issuer, Optional<Identity> node) {

    static final CertificateChoice NONE = new CertificateChoice(List.of(), Map.of(), Optional.empty(), Optional.empty());

    /** One that was given for this host. One that is valid goes first, and then one without a wildcard. */
    Optional<Identity> given(String host, Instant now) {
        return given(host, now, any -> true);
    }

    /** The same among those that may be used. */
    Optional<Identity> given(String host, Instant now, Predicate<Identity> usable) {
        return Stream.concat(configured.stream(), Stream.ofNullable(ordered.get(host))).filter(usable)
                .filter(identity -> Certificates.covers(identity.certificate(), host))
                .min(Comparator.<Identity, Boolean>comparing(identity -> !identity.isValidAt(now))
                        .thenComparing(identity -> !Certificates.names(identity.certificate()).contains(host)));
    }

    /** For a host that has no certificate of its own. */
    Optional<Identity> fallback(String host) {
        return node.filter(own -> Certificates.covers(own.certificate(), host)).or(() -> configured.stream().findFirst())
                .or(() -> node);
    }
}
