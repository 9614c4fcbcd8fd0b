package io.lazuli.gateway.visits;

import io.lazuli.service.Samples;
import io.lazuli.spec.web.TrafficState;
import io.lazuli.spec.web.WebRoleInfo;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Collectors;

/** Counts the admitted requests of visitors for each deployment in the catalog. Thread-safe, with one updater at a time. */
public final class VisitCounters {

    /** @param stagedGenerations tell one staged version from the next */
    public record Counters(
            Optional<TrafficState> followed, Set<Long> stagedGenerations, LongAdder underWay, VisitWindow live,
            VisitWindow staged) {

        public VisitReport report(long nowNanos) {
            return new VisitReport(followed, underWay.sum(), live.tally(nowNanos), staged.tally(nowNanos));
        }

        /** Both windows begin anew with another staged version, so that neither has the figures of the other side. */
        private Counters following(List<WebRoleInfo> roles) {
            Optional<TrafficState> state = roles.stream().filter(role -> !role.staged()).map(WebRoleInfo::traffic).findAny();
            Set<Long> generations = roles.stream().filter(role -> role.staged() && !role.entities())
                    .flatMap(role -> role.roleGenerations().stream()).collect(Collectors.toSet());
            return generations.equals(stagedGenerations) ? new Counters(state, generations, underWay, live, staged)
                    : new Counters(state, generations, underWay, new VisitWindow(), new VisitWindow());
        }
    }

    private volatile Map<String, Counters> byDeployment = Map.of();

    public void update(List<WebRoleInfo> roles) {
        byDeployment = roles.stream().collect(Collectors.groupingBy(WebRoleInfo::deployment,
                Collectors.collectingAndThen(Collectors.toList(), own -> of(own.getFirst().deployment()).following(own))));
    }

    /** Those of an unknown deployment are empty, and are not kept. */
    public Counters of(String deployment) {
        Counters known = byDeployment.get(deployment);
        return known != null ? known
                : new Counters(Optional.empty(), Set.of(), new LongAdder(), new VisitWindow(), new VisitWindow());
    }

    /** Only deployments in maintenance or with a share have series. */
    public void addTo(Samples samples) {
        byDeployment.forEach((name, counters) -> {
            TrafficState state = counters.followed().orElse(TrafficState.LIVE);
            if (!state.equals(TrafficState.LIVE)) {
                samples.flag("lazuli.gateway.maintenance", "1 if visitors get the maintenance page", state.maintenance(),
                        "deployment", name);
                samples.gauge("lazuli.gateway.staged.ratio", "The staged version's share of the visitors",
                        state.stagedPercent() / 100.0, "deployment", name);
            }
        });
    }
}
