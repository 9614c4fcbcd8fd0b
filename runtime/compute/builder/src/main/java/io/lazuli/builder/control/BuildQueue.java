package io.lazuli.builder.control;

import io.lazuli.api.ApiException;
import io.lazuli.kernel.ReservedPool;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** Decides which builds are admitted, which run next, and which are kept. Pure. */
final class BuildQueue {

    static final int KEPT_PER_DEPLOYMENT = 20;
    /** Names without a deployment count towards no other limit. */
    static final int KEPT_PER_PROJECT = 500;
    static final Comparator<BuildRecord> OLDEST_FIRST = Comparator
            .comparingLong((BuildRecord build) -> build.origin().createdAtMillis()).thenComparingInt(BuildRecord::number);

    /** @param superseded in their new state */
    record Admission(BuildRecord build, List<BuildRecord> superseded, List<BuildRecord> dropped) {}

    private BuildQueue() {}

    /**
     * @param highestNumber that the deployment knows, also from before a move or a restore
     * @param unfinished of the whole cloud
     * @param sharing as {@link SharingProjects} names them
     * @throws ApiException 503 if the queue is full
     */
    static Admission admit(BuildRecord.Origin origin, int highestNumber, List<BuildRecord> ofProject,
            List<BuildRecord> unfinished, QueueSettings settings, Set<String> sharing) {
        List<BuildRecord> own = ofProject.stream().filter(build -> build.deployment().equals(origin.deployment()))
                .sorted(Comparator.comparingInt(BuildRecord::number)).toList();
        List<BuildRecord> others = unfinished.stream().filter(build -> !own.contains(build)).toList();
        if (others.stream().filter(ofProject::contains).count() >= settings.maxUnfinishedPerProject()) {
            throw ApiException.busy(
                    "project '" + origin.project() + "' has " + settings.maxUnfinishedPerProject() + " unfinished builds");
        }
        if (others.size() >= settings.maxUnfinished()) {
            throw ApiException.busy("the cloud has " + settings.maxUnfinished() + " unfinished builds");
        }
        boolean replaces = others.size() < unfinished.size();
        if (!replaces && ReservedPool.of(settings.maxUnfinished(), others.stream().map(BuildRecord::project).toList(), sharing)
                .availableTo(origin.project()) == 0) {
            throw ApiException.busy("project '" + origin.project() + "' has its share of the cloud's " + settings.maxUnfinished()
                    + " unfinished builds, and the rest is reserved for other projects");
        }
        int number = Math.max(highestNumber, own.isEmpty() ? 0 : own.getLast().number()) + 1;
        List<BuildRecord> superseded = own.stream().filter(build -> !build.state().isEnd()).map(build ->
                build.ended(BuildState.SUPERSEDED, "build " + number + " was started", origin.createdAtMillis())).toList();
        List<BuildRecord> dropped = own.size() >= KEPT_PER_DEPLOYMENT ? surplus(own, KEPT_PER_DEPLOYMENT)
                : surplus(ofProject.stream().sorted(OLDEST_FIRST).toList(), KEPT_PER_PROJECT);
        return new Admission(BuildRecord.uploading(origin, number), superseded, dropped);
    }

    private static List<BuildRecord> surplus(List<BuildRecord> oldestFirst, int kept) {
        return oldestFirst.stream().filter(build -> build.state().isEnd()).limit(Math.max(0, oldestFirst.size() + 1 - kept))
                .toList();
    }

    /**
     * The build that a node takes. Projects with fewer running builds go first.
     *
     * @param slots of this node. Each node has its own reserve, because it may be the only one that can build a source
     * @param overdue the ids of the builds that their best node has not taken in time
     */
    static Optional<BuildRecord> next(String node, ReservedPool slots, List<BuildRecord> unfinished, Set<String> overdue) {
        return unfinished.stream().filter(build -> build.state() == BuildState.QUEUED && build.candidates().contains(node))
                .filter(build -> build.candidates().getFirst().equals(node) || overdue.contains(build.id()))
                .filter(build -> runningBeside(build, unfinished) < build.origin().maxRunning())
                .filter(build -> slots.availableTo(build.project()) > 0)
                .min(Comparator.comparingLong((BuildRecord build) -> runningBeside(build, unfinished))
                        .thenComparing(OLDEST_FIRST));
    }

    /**
     * Why a queued build waits. It is empty if no other build is in its way.
     *
     * @param sharing is asked only if the answer depends on it
     */
    static String obstacle(BuildRecord queued, List<BuildRecord> unfinished, Supplier<Set<String>> sharing) {
        if (runningBeside(queued, unfinished) >= queued.origin().maxRunning()) {
            return "its project runs as many builds as it may (" + queued.origin().maxRunning() + ")";
        }
        List<BuildRecord> ofProject = unfinished.stream().filter(build -> build.project().equals(queued.project())).toList();
        if (runOnAll(queued.candidates(), ofProject) && !Set.of(queued.project()).containsAll(sharing.get())) {
            return "its project runs its share of builds on the nodes that can build it;"
                    + " any other places are reserved for other projects";
        }
        return runOnAll(queued.candidates(), unfinished) ? "the nodes that can build it run other builds" : "";
    }

    private static boolean runOnAll(List<String> nodes, List<BuildRecord> builds) {
        return nodes.stream().allMatch(node -> builds.stream().anyMatch(build -> build.runsOn(node)));
    }

    private static long runningBeside(BuildRecord build, List<BuildRecord> unfinished) {
        return unfinished.stream().filter(other -> other.state() == BuildState.RUNNING && other.project().equals(build.project()))
                .count();
    }
}
