package io.lazuli.gateway.feed;

import io.lazuli.api.fabric.TrafficApi;
import io.lazuli.api.fabric.TrafficSurvey;
import io.lazuli.gateway.visits.VisitReport;
import io.lazuli.gateway.visits.VisitTally;
import io.lazuli.gateway.visits.VisitWindow;
import io.lazuli.kernel.Asking;
import io.lazuli.spec.web.TrafficState;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.receptionist.Receptionist;

/** Adds up the {@link VisitReport}s of all gateways. Keeps nothing. */
public record CloudTrafficSurvey(ActorSystem<?> system) implements TrafficSurvey {

    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    @Override
    public CompletionStage<TrafficSurvey.Result> of(String deployment, Optional<TrafficSurvey.Expected> expected) {
        Optional<TrafficState> wanted = expected.map(state -> new TrafficState(state.maintenance(), state.stagedPercent()));
        CompletionStage<Receptionist.Listing> listed = Asking.ask(
                system.receptionist(), replyTo -> Receptionist.find(GatewayFeed.SERVICE_KEY, replyTo), TIMEOUT, system);
        CompletionStage<List<Optional<VisitReport>>> asked = Asking.askAll(
                GatewayFeed.SERVICE_KEY, replyTo -> new GatewayFeed.ReadVisits(deployment, replyTo), TIMEOUT, system);
        return asked.thenCombine(listed,
                (answers, listing) -> merge(wanted, answers, listing.getAllServiceInstances(GatewayFeed.SERVICE_KEY).size()));
    }

    /** @param answers one for each reachable gateway */
    static TrafficSurvey.Result merge(Optional<TrafficState> wanted, List<Optional<VisitReport>> answers, int allGateways) {
        List<VisitReport> reports = answers.stream().flatMap(Optional::stream).toList();
        int following = (int) reports.stream().filter(report -> report.followed().equals(wanted)).count();
        return new TrafficSurvey.Result(
                new TrafficApi.Gateways(following, reports.size() - following, answers.size() - reports.size(),
                        Math.max(0, allGateways - answers.size()), reports.stream().mapToLong(VisitReport::underWay).sum()),
                new TrafficApi.Comparison(VisitWindow.SECONDS, side(reports.stream().map(VisitReport::live)),
                        side(reports.stream().map(VisitReport::staged))));
    }

    private static TrafficApi.Side side(Stream<VisitTally> tallies) {
        VisitTally sum = tallies.reduce(VisitTally.NONE, VisitTally::plus);
        return new TrafficApi.Side(sum.requests(), sum.errors(), sum.percentileMicros(50).orElse(null),
                sum.percentileMicros(95).orElse(null), sum.percentileMicros(99).orElse(null));
    }
}
