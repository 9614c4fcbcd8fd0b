package io.lazuli.certs.acme;

import io.lazuli.kernel.Clock;
import io.lazuli.kernel.NodeId;
import io.lazuli.net.certificate.Identity;
import io.lazuli.net.client.Trust;
import io.lazuli.service.periodic.Lease;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.shredzone.acme4j.exception.AcmeException;
import org.shredzone.acme4j.exception.AcmeRateLimitedException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Lets one edge node at a time order the certificate that is due. */
final class AcmeOrders implements Lease {

    private static final Logger LOG = LoggerFactory.getLogger(AcmeOrders.class);
    /** All edges must know a new account before a challenge reaches one of them. */
    private static final int INTERVALS_FOR_EDGES = 3;
    private static final long MAX_RETRY_AFTER_MILLIS = Duration.ofDays(7).toMillis();

    private final NodeId node;
    private final AcmeSettings settings;
    private final AcmeDocuments documents;
    private final Supplier<WantedHosts> wanted;
    private final DnsCheck dns;
    private final Trust trust;
    private final Clock clock;
    private final String server;
    private final OrderSchedule schedule;
    /** Of the keyring, when the stored keys were last looked at. */
    private int mendedGeneration;
    private boolean lastOrderFailed;

    AcmeOrders(AcmeSettings settings, AcmeDocuments documents, Supplier<WantedHosts> wanted, DnsCheck dns, Trust trust,
            Clock clock, NodeId node) {
        this.node = node;
        this.settings = settings;
        this.documents = documents;
        this.wanted = wanted;
        this.dns = dns;
        this.trust = trust.and(settings.ca()).andRoots(settings.roots());
        this.clock = clock;
        this.server = UUID.nameUUIDFromBytes(settings.directory().toString().getBytes(StandardCharsets.UTF_8)).toString();
        this.schedule = new OrderSchedule(server, clock.epochMillis(), settings.retries().delayMillis(1));
    }

    @Override
    public Optional<Turn> acquire() {
        Optional<AcmeState> stored = documents.state();
        long nowMillis = clock.epochMillis();
        if (stored.isEmpty()) {
            documents.create(new AcmeState(AcmeOrder.newAccount(nowMillis), "", 0, Map.of()));
            return Optional.empty();
        }
        int generation = documents.keyring().generation();
        if (generation != mendedGeneration) {
            documents.mend(stored.get(), () -> AcmeOrder.newAccount(nowMillis));
            mendedGeneration = generation;
            return Optional.empty();
        }
        WantedHosts names = wanted.get();
        Set<String> hosts = names.toOrder(stored.get(), nowMillis);
        forget(stored.get().obsolete(hosts, nowMillis));
        long ageMillis = Math.abs(nowMillis - stored.get().account().madeAtMillis());
        long edgesMillis = INTERVALS_FOR_EDGES * settings.checkInterval().toMillis();
        Set<String> orderable = hosts.stream().filter(settings::canOrder).collect(Collectors.toSet());
        dns.refresh(schedule.waiting(stored.get(), names, orderable, nowMillis), nowMillis);
        // After a failure the other nodes go first, because their hook or external account may be the one that works.
        Optional<String> due = schedule
                .due(stored.get(), names, orderable, dns::of, nowMillis - (lastOrderFailed ? edgesMillis : 0))
                .filter(host -> ageMillis >= edgesMillis);
        String run = UUID.randomUUID().toString();
        return due.flatMap(host -> Optional.of(documents.change(state ->
                schedule.due(state, names, Set.of(host), dns::of, nowMillis).isEmpty() ? state
                : state.begun(run, host, server, dns.missingRecord(host).isPresent(), settings.retries(), clock.epochMillis())))
                .filter(state -> state.runner().equals(run)).map(state -> new Ordering(run, host, state.account())));
    }

    /** The state goes first, so that it never names a certificate that is gone. */
    private void forget(Set<String> hosts) {
        if (!hosts.isEmpty()) {
            AcmeState rest = documents.change(state -> state.without(
                    state.obsolete(Set.of(), clock.epochMillis()).stream().filter(hosts::contains).collect(Collectors.toSet())));
            hosts.stream().filter(host -> !rest.hosts().containsKey(host)).forEach(host -> documents.putCertificate(host, ""));
        }
    }

    private final class Ordering implements Turn {

        private final String run;
        private final String host;
        private final AcmeState.Account account;
        private Optional<Identity> ordered = Optional.empty();
        private long retryAfterMillis;

        Ordering(String run, String host, AcmeState.Account account) {
            this.run = run;
            this.host = host;
            this.account = account;
        }

        @Override
        public void run() {
            try {
                Identity identity = AcmeOrder.place(settings, trust, documents.opened(account), host);
                if (identity.certificate().getNotAfter().toInstant().toEpochMilli() <= clock.epochMillis()) {
                    throw new AcmeException("the new certificate has ended already; check the clocks");
                }
                documents.putCertificate(host, identity.pem());
                ordered = Optional.of(identity);
                LOG.info("{} has a new certificate, until {}", host, identity.certificate().getNotAfter().toInstant());
            } catch (AcmeException | IOException | GeneralSecurityException e) {
                if (e instanceof AcmeRateLimitedException limited) {
                    retryAfterMillis = Math.min(limited.getRetryAfter().map(Instant::toEpochMilli).orElse(0L),
                            clock.epochMillis() + MAX_RETRY_AFTER_MILLIS);
                }
                throw new IllegalStateException(e.getMessage() + (e.getCause() == null ? "" : " (" + e.getCause() + ")"), e);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IllegalStateException("the order was interrupted", e);
            }
        }

        @Override
        public boolean renew() {
            return documents.change(state -> state.renewed(run, clock.epochMillis())).runner().equals(run);
        }

        @Override
        public void release(Optional<Throwable> failure) {
            long nowMillis = clock.epochMillis();
            String error = failure.map(cause -> "on " + node.value() + ", " + cause.getMessage()).orElse("");
            lastOrderFailed = ordered.isEmpty();
            documents.change(state -> ordered.isPresent()
                    ? state.succeeded(run, host, server, ordered.get().certificate(), nowMillis)
                    : state.failed(run, host, error, retryAfterMillis, settings.retries(), nowMillis));
        }
    }
}
