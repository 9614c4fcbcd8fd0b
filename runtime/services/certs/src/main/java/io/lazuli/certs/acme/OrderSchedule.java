package io.lazuli.certs.acme;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Decides which order is next. All pauses follow from the stored state, so they hold over restarts and for all nodes. Pure.
 *
 * @param server the directory that this node asks, since {@code startedMillis}
 * @param retryMillis the pause after a first failure
 */
record OrderSchedule(String server, long startedMillis, long retryMillis) {

    /** While so many hosts have failed within an hour, none with wrong DNS is retried. Let's Encrypt takes 100 orders an hour. */
    static final int MAX_HOURLY_FAILURES = 50;

    /** What a node knows of a host's records. Those that it does not check count as right. */
    enum Dns { RIGHT, WRONG, NOT_YET_KNOWN }

    /** The hosts that are due or have failed, in the order of their turns. Only their records matter. */
    List<String> waiting(AcmeState state, WantedHosts wanted, Set<String> hosts, long nowMillis) {
        return inTurn(state, wanted, hosts)
                .filter(host -> dueMillis(state.of(host)) <= nowMillis || state.of(host).failures() > 0).toList();
    }

    /** The first of the hosts that may be ordered now, unless an order is under way. */
    Optional<String> due(AcmeState state, WantedHosts wanted, Set<String> hosts, Function<String, Dns> dns, long nowMillis) {
        long hourAgoMillis = nowMillis - AcmeState.WRONG_DNS_PAUSE_MILLIS;
        boolean spare = state.hosts().values().stream()
                .filter(host -> host.failures() > 0 && host.askedMillis() > hourAgoMillis).count() < MAX_HOURLY_FAILURES;
        return state.isOrdering(nowMillis) ? Optional.empty() : inTurn(state, wanted, hosts).filter(name -> {
            AcmeState.Host host = state.of(name);
            boolean due = dueMillis(host) <= nowMillis;
            return switch (dns.apply(name)) {
                case RIGHT -> due || (host.wrongDns() && host.askedMillis() + retryMillis <= nowMillis);
                case WRONG -> due
                        && (host.failures() == 0 || isNewServer(host) || (spare && host.askedMillis() <= hourAgoMillis));
                case NOT_YET_KNOWN -> false;
            };
        }).findFirst();
    }

    /**
     * The cloud's own names go first, and then the host that has waited longest. Of new names the wildcards go first, which
     * spares the orders of the hosts below them.
     */
    private Stream<String> inTurn(AcmeState state, WantedHosts wanted, Set<String> hosts) {
        return hosts.stream().filter(host -> wanted.hasRoomFor(host, state))
                .sorted(Comparator.<String, Boolean>comparing(host -> !wanted.own().contains(host))
                        .thenComparingLong(host -> dueMillis(state.of(host))).thenComparing(Comparator.naturalOrder()));
    }

    private long dueMillis(AcmeState.Host host) {
        return isNewServer(host) ? 0 : host.dueMillis();
    }

    /**
     * A node that was started with another server since the last order asks that at once, as after a trial with a staging server.
     * Nodes that disagree do so only once.
     */
    private boolean isNewServer(AcmeState.Host host) {
        return !host.server().equals(server) && host.askedMillis() < startedMillis;
    }
}
