package io.lazuli.net.tls;

import io.lazuli.net.certificate.Certificates;
import io.lazuli.net.certificate.Identity;
import io.lazuli.net.certificate.Issuer;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Which certificate a client gets. Immutable.
 *
 * @param configured of {@code lazuli.tls.certificates}, in their order
 * @param ordered by ACME, by their hosts and wildcards
 */
record CertificateChoice(
        List<Identity> configured, Map<String, Identity> ordered, Optional<Issuer> issuer, Optional<Identity> node) {

    static final CertificateChoice NONE = new CertificateChoice(List.of(), Map.of(), Optional.empty(), Optional.empty());

    /**
     * One that was given for this host. One that is valid goes first, and then one without a wildcard. An ordered wildcard takes
     * no name from the node's own certificate unless a route has it, because the node's clients may trust only the cloud's CA.
     */
    Optional<Identity> given(String host, Instant now, Set<String> routed) {
        Optional<Identity> wildcard = Certificates.wildcardOver(host).map(ordered::get).filter(any -> routed.contains(host)
                || node.filter(own -> Certificates.names(own.certificate()).contains(host)).isEmpty());
        return best(Stream.concat(candidates(host), wildcard.stream()), host, now);
    }

    /** The same among those that may be used, and without ordered wildcards, which may cover other projects' hosts. */
    Optional<Identity> givenOnlyFor(String host, Instant now, Predicate<Identity> usable) {
        return best(candidates(host).filter(usable), host, now);
    }

    /**
     * The name for which the cloud's CA signs. All hosts of a wildcard route share one certificate, since they have no bound.
     * Clients refuse a wildcard right below a top-level domain.
     */
    String nameToIssue(String host, Set<String> routed) {
        return Certificates.wildcardOver(host).filter(wildcard -> routed.contains(wildcard) && !routed.contains(host)
                && wildcard.lastIndexOf('.') > 1 && issuer.filter(own -> own.permits(wildcard)).isPresent()).orElse(host);
    }

    private Stream<Identity> candidates(String host) {
        return Stream.concat(configured.stream(), Stream.ofNullable(ordered.get(host)));
    }

    private static Optional<Identity> best(Stream<Identity> candidates, String host, Instant now) {
        return candidates.filter(identity -> Certificates.covers(identity.certificate(), host))
                .min(Comparator.<Identity, Boolean>comparing(identity -> !identity.isValidAt(now))
                        .thenComparing(identity -> !Certificates.names(identity.certificate()).contains(host)));
    }

    /** For a host that has no certificate of its own. */
    Optional<Identity> fallback(String host) {
        return node.filter(own -> Certificates.covers(own.certificate(), host)).or(() -> configured.stream().findFirst())
                .or(() -> node);
    }
}
