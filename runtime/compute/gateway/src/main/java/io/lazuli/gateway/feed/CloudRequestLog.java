package io.lazuli.gateway.feed;

import io.lazuli.gateway.LoggedRequest;
import io.lazuli.gateway.feed.GatewayFeed.NodeRequests;
import io.lazuli.kernel.Asking;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;

/** Reads the request logs of all gateways as one. Keeps nothing. */
public final class CloudRequestLog {

    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    /**
     * @param requests in the order of their times
     * @param lastSequences by node: where the next page begins
     * @param silentGateways so many did not answer; their requests are missing
     */
    public record Page(List<LoggedRequest> requests, Map<String, Long> lastSequences, int silentGateways) {}

    private CloudRequestLog() {}

    /** @param afterSequences of the page before; empty for the newest requests */
    public static CompletionStage<Page> read(
            ActorSystem<?> system, String deployment, Map<String, Long> afterSequences, int maxPerGateway) {
        return Asking.<GatewayFeed.Command, NodeRequests>askAll(
                GatewayFeed.SERVICE_KEY,
                replyTo -> new GatewayFeed.ReadRequests(deployment, afterSequences, maxPerGateway, replyTo), TIMEOUT, system)
                .thenApply(answers -> merge(afterSequences, answers));
    }

    static Page merge(Map<String, Long> afterSequences, List<Optional<NodeRequests>> answers) {
        List<NodeRequests> given = answers.stream().flatMap(Optional::stream).toList();
        Map<String, Long> lastSequences = new TreeMap<>(afterSequences);
        given.forEach(answer -> lastSequences.put(answer.node().value(), answer.page().lastSequence()));
        List<LoggedRequest> requests = given.stream().flatMap(answer -> answer.page().requests().stream())
                .sorted(Comparator.comparingLong(LoggedRequest::atMillis)).toList();
        return new Page(requests, lastSequences, answers.size() - given.size());
    }
}
