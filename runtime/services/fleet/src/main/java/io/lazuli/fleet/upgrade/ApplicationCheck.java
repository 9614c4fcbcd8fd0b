package io.lazuli.fleet.upgrade;

import io.lazuli.fleet.upgrade.ApplicationBaseline.Snapshot;
import io.lazuli.fleet.upgrade.UpgradeState.Upgrade;
import io.lazuli.kernel.Clock;
import io.lazuli.service.DeploymentInstances;
import io.lazuli.service.DeploymentInstances.Instance;
import io.lazuli.service.FailureHistory;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Compares the applications with the stored {@link ApplicationBaseline}, and extends it. The methods block. */
record ApplicationCheck(
        DeploymentInstances instances, FailureHistory failures, Optional<NodeProcess> process, UpgradeStore store, Clock clock) {

    private static final Logger LOG = LoggerFactory.getLogger(ApplicationCheck.class);
    private static final int MAX_NAMED_DEPLOYMENTS = 5;

    /**
     * @param text names the deployments and the remedy
     * @param failed whether an instance is Failed, and not only late
     */
    record Obstacle(String text, boolean failed) {}

    /** Call it before a node's step. */
    void recordSteady(Upgrade upgrade) {
        Snapshot now = snapshot(upgrade, store.baseline(upgrade.sha256()));
        store.updateBaseline(upgrade.sha256(), baseline -> baseline.withSteady(now));
    }

    /**
     * Why the upgrade must not go on. Applications of unknown state are an obstacle too.
     *
     * @param alsoIgnored deployments that only this call passes over
     * @param minReady how long an instance must have been Ready if it has not crashed since its start
     */
    Optional<Obstacle> obstacle(Upgrade upgrade, List<String> alsoIgnored, Duration minReady) {
        if (upgrade.previous().isEmpty()) {
            return Optional.empty();
        }
        ApplicationBaseline stored = store.baseline(upgrade.sha256()).ignoring(alsoIgnored);
        List<Instance> named;
        try {
            Snapshot now = snapshot(upgrade, stored);
            ApplicationBaseline baseline = stored.recorded() ? stored : stored.presumed(now, upgrade.previous().keySet());
            Set<String> deployments = new HashSet<>();
            named = baseline.notReadyAgain(now, minReady).stream().sorted(Comparator.comparing(one -> !one.isFailed()))
                    .filter(one -> deployments.add(one.deployment())).limit(MAX_NAMED_DEPLOYMENTS).toList();
        } catch (RuntimeException e) {
            LOG.warn("the upgrade cannot read the state of the applications: {}", e.toString());
            return Optional.of(new Obstacle("the state of the applications is not known", false));
        }
        return named.stream().findFirst().map(first -> new Obstacle(describe(named, stored.recorded()), first.isFailed()));
    }

    /** After a step that has recorded no baseline, it leaves out what was failing before the new version was unpacked. */
    private Snapshot snapshot(Upgrade upgrade, ApplicationBaseline stored) {
        OptionalLong stagedMillis = process.filter(own -> !stored.recorded() && !upgrade.previous().isEmpty())
                .map(own -> own.stagedAtMillis(upgrade.sha256())).orElseGet(OptionalLong::empty);
        Set<String> failing = stagedMillis.isPresent() ? failures.failingAt(stagedMillis.getAsLong()) : Set.of();
        return new Snapshot(instances.desired().stream()
                .filter(one -> !failing.contains(one.deployment() + "/" + one.role() + "/" + one.index())).toList(),
                clock.epochMillis());
    }

    private static String describe(List<Instance> named, boolean recorded) {
        String deployments = named.stream().map(one -> "the deployment " + one.deployment() + " is not Ready"
                + (recorded ? " again (" : " (") + one.role() + "/" + one.index()
                + (one.isReady() ? " has only just started)" : " is " + one.state() + ")")).collect(Collectors.joining("; "));
        String flags = named.stream().map(one -> "--ignore " + one.deployment()).collect(Collectors.joining(" "));
        // An upgrade leaves the command line at its installed version, which may lack the flag.
        return deployments + (recorded ? "" : "; the previous version has not recorded what was Ready before")
                + "; to pass over " + (named.size() == 1 ? "it" : "them") + ", use 'lazuli stop', or add '" + flags
                + "' with the 'lazuli' of the new archive";
    }
}
