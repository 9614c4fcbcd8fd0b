package io.lazuli.monitor.status;

import io.lazuli.api.monitor.StatusApi;
import io.lazuli.api.monitor.StatusApi.VirtualIp;
import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.MemberFacts;
import io.lazuli.kernel.NodeWarnings;
import io.lazuli.monitor.diagnosis.DiagnosisOperations;
import io.lazuli.monitor.diagnosis.NodeAnswers;
import io.lazuli.service.Hooks;
import io.lazuli.service.periodic.Periodic;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;

/** Asks the edge nodes which of them holds the virtual address. */
public record VirtualIpSurvey(String address, DiagnosisOperations informants) {

    private static final String WARNING = "virtual-ip";
    private static final Duration INTERVAL = Duration.ofSeconds(10);
    /** A survey during a move may find two holders, or none. */
    private static final int MIN_FINDINGS = 3;

    /** It completes within three seconds, and never fails. */
    CompletionStage<VirtualIp> among(List<StatusApi.Node> nodes) {
        List<String> edges = nodes.stream().filter(node -> node.state().equals("up") && node.roles().contains(MemberFacts.EDGE))
                .map(StatusApi.Node::id).toList();
        return NodeAnswers.ask(informants, edges, VirtualIp.TOPIC, VirtualIp.Share.class).thenApply(shares ->
                new VirtualIp(address, shares.keySet().stream().filter(node -> shares.get(node).held().equals(address))
                        .toList()));
    }

    /** Lets the store's leader warn while the address has no holder, or several. */
    public Periodic watch(Hooks.CloudNodes nodes, NodeWarnings warnings, int formatLevel) {
        AtomicInteger findings = new AtomicInteger();
        Runnable reset = () -> {
            findings.set(0);
            warnings.clear(WARNING);
        };
        return new Periodic.OnLeader("virtual-ip-watch", INTERVAL, formatLevel, () -> {
            Optional<String> problem = Blocking.await(nodes.list().thenCompose(this::among)).problem();
            if (problem.isEmpty()) {
                reset.run();
            } else if (findings.incrementAndGet() >= MIN_FINDINGS) {
                warnings.raise(WARNING, problem.get(), NodeWarnings.Scope.CLOUD);
            }
        }, reset);
    }
}
