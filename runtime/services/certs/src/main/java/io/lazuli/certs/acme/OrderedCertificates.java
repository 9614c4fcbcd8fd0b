package io.lazuli.certs.acme;

import io.lazuli.kernel.NodeWarnings;
import io.lazuli.net.certificate.Certificates;
import io.lazuli.net.certificate.Identity;
import io.lazuli.net.tls.ServerCertificates;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Gives an edge node the certificates that the cloud has ordered, and warns of orders that fail. One thread, which may block. */
final class OrderedCertificates implements Runnable {

    private static final String WARNING = "acme";
    private static final int MAX_NAMED_HOSTS = 3;

    private final AcmeDocuments documents;
    private final Supplier<Set<String>> wanted;
    private final ServerCertificates served;
    private final NodeWarnings warnings;

    OrderedCertificates(AcmeDocuments documents, Supplier<Set<String>> wanted, ServerCertificates served, NodeWarnings warnings) {
        this.documents = documents;
        this.wanted = wanted;
        this.served = served;
        this.warnings = warnings;
    }

    @Override
    public void run() {
        documents.state().ifPresent(this::follow);
        served.awaitOrdered(false);
    }

    private void follow(AcmeState state) {
        Map<String, Identity> ordered = new HashMap<>();
        List<String> problems = new ArrayList<>();
        Set<String> routed = wanted.get();
        // Also those that are not routed: a node that has just started learns its routes later.
        for (String host : Stream.concat(routed.stream(), state.hosts().keySet().stream()).distinct().sorted().toList()) {
            AcmeState.Host stored = state.hosts().getOrDefault(host, AcmeState.Host.NEW);
            Optional.ofNullable(served.ordered().get(host)).ifPresent(known -> ordered.put(host, known));
            try {
                if (!stored.serial().isEmpty()
                        && !(ordered.containsKey(host)
                        && Certificates.serial(ordered.get(host).certificate()).equals(stored.serial()))) {
                    ordered.put(host, documents.certificate(host));
                }
            } catch (IOException e) {
                problems.add(host + " (its stored certificate cannot be used: " + e.getMessage() + ")");
            }
            if (!stored.error().isEmpty() && routed.contains(host)) {
                problems.add(host + " (" + stored.error().replace("; ", ", ") + ")");
            } else if (!state.hosts().containsKey(host) && state.hosts().size() >= AcmeState.MAX_HOSTS) {
                problems.add(host + " (a cloud orders for at most " + AcmeState.MAX_HOSTS + " hosts)");
            }
        }
        served.useOrdered(ordered, routed, state.account().thumbprint());
        if (problems.isEmpty()) {
            warnings.clear(WARNING);
        } else {
            warnings.raise(WARNING, "ACME has given no new certificate for "
                    + problems.stream().limit(MAX_NAMED_HOSTS).collect(Collectors.joining(", "))
                    + (problems.size() > MAX_NAMED_HOSTS ? " and " + (problems.size() - MAX_NAMED_HOSTS) + " more" : "")
                    + "; the cloud tries again, and port 80 of each host must lead to the gateway");
        }
    }
}
