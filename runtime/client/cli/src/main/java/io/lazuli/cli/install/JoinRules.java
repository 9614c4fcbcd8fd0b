package io.lazuli.cli.install;

import io.lazuli.api.fleet.JoinApi;
import io.lazuli.cli.diagnosis.Words;
import io.lazuli.kernel.HostPort;
import io.lazuli.kernel.ports.Port;
import java.net.URI;
import java.util.List;
import java.util.Optional;

/** Compares this machine with the cloud that it joins. It is pure. */
final class JoinRules {

    /** The limits are those of {@code doctor}. Beyond the second a node leads nothing. */
    static final long WARNED_SKEW_MILLIS = 2_000;
    static final long MAX_SKEW_MILLIS = 60_000;

    private JoinRules() {}

    /** The node has read its clock at some time between the request and the answer. Only a certain difference counts. */
    static Optional<String> skew(JoinApi.JoinFacts facts, long sentMillis, long receivedMillis, long limitMillis) {
        long aheadMillis = sentMillis - facts.nowMillis();
        long skewMillis = Math.max(aheadMillis, facts.nowMillis() - receivedMillis);
        return skewMillis <= limitMillis ? Optional.empty() : Optional.of("the clock of this machine is " + Words.span(skewMillis)
                + (aheadMillis > 0 ? " ahead of" : " behind") + " that of " + facts.node() + "; keep both right with NTP");
    }

    static Optional<String> versionWarning(String own, List<JoinApi.JoinPeer> peers) {
        List<String> others = peers.stream().map(JoinApi.JoinPeer::version)
                .filter(version -> !version.isEmpty() && !version.equals(own)).distinct().toList();
        return others.isEmpty() ? Optional.empty()
                : Optional.of("this machine has Lazuli " + own + ", and the cloud runs " + String.join(" and ", others));
    }

    static Optional<String> postgresWarning(List<Integer> ownMajors, List<JoinApi.JoinPeer> peers) {
        return peers.stream().filter(peer -> peer.postgresMajor() != 0 && !ownMajors.contains(peer.postgresMajor())).findFirst()
                .map(peer -> peer.postgresMajor() + ", which " + peer.node() + " has")
                .or(() -> Optional.of("15 or newer").filter(any -> ownMajors.isEmpty()))
                .map(version -> "this machine lacks PostgreSQL " + version + ", so it cannot keep such databases");
    }

    /** Where the peer itself serves clients at that port. It needs no name of the cloud's domain. */
    static Optional<HostPort> addressOf(JoinApi.JoinPeer peer, Port port) {
        return Optional.ofNullable(peer.endpoints().get(port.name()))
                .map(url -> new HostPort(peer.host(), URI.create(url).getPort()));
    }
}
