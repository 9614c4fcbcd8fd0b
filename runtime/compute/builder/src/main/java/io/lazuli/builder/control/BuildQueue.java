package io.lazuli.builder.control;

import io.lazuli.api.ApiException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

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
     * @throws ApiException 503 if the queue is full
     */
    static Admission admit(BuildRecord.Origin origin, int highestNumber, List<BuildRecord> ofProject,
            List<BuildRecord> unfinished, QueueSettings settings) {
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
     * The build that a node with a free slot takes. Projects with fewer running builds go first.
     *
     * @param overdue the ids of the builds that their best node has not taken in time
     */
    static Optional<BuildRecord> next(String node, List<BuildRecord> unfinished, Set<String> overdue) {
        return unfinished.stream().filter(build -> build.state() == BuildState.QUEUED && build.candidates().contains(node))
                .filter(build -> build.candidates().getFirst().equals(node) || overdue.contains(build.id()))
                .filter(build -> runningBeside(build, unfinished) < build.origin().maxRunning())
                .min(Comparator.comparingLong((BuildRecord build) -> runningBeside(build, unfinished))
                        .thenComparing(OLDEST_FIRST));
    }

    /** Why a queued build waits. It is empty if no other build is in its way. */
    static String obstacle(BuildRecord queued, List<BuildRecord> unfinished) {
        if (runningBeside(queued, unfinished) >= queued.origin().maxRunning()) {
            return "its project runs as many builds as it may (" + queued.origin().maxRunning() + ")";
        }
        return queued.candidates().stream().allMatch(node -> unfinished.stream().anyMatch(build -> build.runsOn(node)))
                ? "the nodes that can build it run other builds" : "";
    }

    private static long runningBeside(BuildRecord build, List<BuildRecord> unfinished) {
        return unfinished.stream().filter(other -> other.state() == BuildState.RUNNING && other.project().equals(build.project()))
                .count();
    }
}
