package io.lazuli.certs.acme;

import io.lazuli.kernel.Clock;
import io.lazuli.net.certificate.Certificates;
import io.lazuli.net.certificate.Identity;
import io.lazuli.net.tls.ServerCertificates;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/** Gives an edge node the certificates that the cloud has ordered. One thread, which may block. */
final class OrderedCertificates implements Runnable {

    private final AcmeDocuments documents;
    private final Supplier<WantedHosts> wanted;
    private final ServerCertificates served;
    private final AcmeWarnings warnings;
    private final Clock clock;

    OrderedCertificates(AcmeDocuments documents, Supplier<WantedHosts> wanted, ServerCertificates served, AcmeWarnings warnings,
            Clock clock) {
        this.documents = documents;
        this.wanted = wanted;
        this.served = served;
        this.warnings = warnings;
        this.clock = clock;
    }

    @Override
    public void run() {
        documents.state().ifPresent(this::follow);
        served.awaitOrdered(false);
    }

    private void follow(AcmeState state) {
        long nowMillis = clock.epochMillis();
        WantedHosts hosts = wanted.get();
        Map<String, Identity> ordered = new HashMap<>(served.ordered());
        ordered.keySet().removeIf(host -> !hosts.routed().contains(host) && !state.hosts().containsKey(host));
        Map<String, String> unreadable = new HashMap<>();
        // Also those that are not routed: a node that has just started learns its routes later. Wildcards are sorted first.
        for (String host : state.hosts().keySet().stream().sorted().toList()) {
            if (hosts.isServedByWildcard(host, state, nowMillis)
                    && Certificates.wildcardOver(host).filter(ordered::containsKey).isPresent()) {
                // Its own certificate is no longer renewed, nor replaced after a theft.
                ordered.remove(host);
            } else if (isNew(state.of(host).serial(), ordered.get(host))) {
                try {
                    ordered.put(host, documents.certificate(host));
                } catch (IOException e) {
                    unreadable.put(host, e.getMessage());
                }
            }
        }
        Set<String> renewed = hosts.toOrder(state, nowMillis);
        served.useOrdered(ordered, renewed, state.account().thumbprint());
        warnings.check(state, hosts, unreadable, nowMillis);
    }

    /** @param known null if there is none */
    private static boolean isNew(String serial, Identity known) {
        return !serial.isEmpty() && (known == null || !Certificates.serial(known.certificate()).equals(serial));
    }
}
