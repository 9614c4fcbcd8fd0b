package io.lazuli.monitor.events;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.lazuli.api.Resource;
import io.lazuli.api.monitor.TroubleApi;
import io.lazuli.fabric.api.HistoryEntry.Cause;
import io.lazuli.fabric.api.HistoryEntry.Outcome;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * As much of the cloud's state as its events tell of. It is stored as JSON, so the names here are a stored format. It has
 * nothing that changes in a quiet cloud, because every change is a commit.
 *
 * @param warnings of nodes and of the copies of the data, by {@link Survey#keyOf}
 * @param failures of instances, by their keys
 * @param accounts when each was created, in epoch milliseconds
 * @param projects of its deployments and accounts outside the default project, by the text forms of these
 * @param lastMove the newest move of an instance that has its event, as {@link MoveEvents#mark} names it
 * @param volumes their troubles, by the keys of {@link VolumeEvents}
 */
record Picture(
        Map<String, Node> nodes, Map<String, Warning> warnings, Map<String, Deployment> deployments,
                Map<String, Failure> failures,
        Map<String, Long> accounts, @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, String> projects,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) String lastMove,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, Database> databases,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, Failure> volumes) {

    static final Picture EMPTY = new Picture(Map.of(), Map.of(), Map.of(), Map.of(), Map.of());

    Picture {
        projects = Objects.requireNonNullElse(projects, Map.of());
        lastMove = Objects.requireNonNullElse(lastMove, "");
        databases = Objects.requireNonNullElse(databases, Map.of());
        volumes = Objects.requireNonNullElse(volumes, Map.of());
    }

    Picture(Map<String, Node> nodes, Map<String, Warning> warnings, Map<String, Deployment> deployments,
            Map<String, Failure> failures, Map<String, Long> accounts) {
        this(nodes, warnings, deployments, failures, accounts, Map.of(), "", Map.of(), Map.of());
    }

    Picture withLastMove(String mark) {
        return new Picture(nodes, warnings, deployments, failures, accounts, projects, mark, databases, volumes);
    }

    Picture withDatabases(Map<String, Database> others) {
        return new Picture(nodes, warnings, deployments, failures, accounts, projects, lastMove, others, volumes);
    }

    /** @param seen empty if the troubles are not known now */
    Picture withVolumes(Picture before, Optional<List<TroubleApi.Trouble>> seen) {
        return new Picture(nodes, warnings, deployments, failures, accounts, projects, lastMove, databases,
                seen.map(all -> VolumeEvents.picture(before.volumes, all, deployments.keySet())).orElse(before.volumes));
    }

    /** Null for the default project. */
    String projectOf(Resource resource) {
        return projects.get(resource.toString());
    }

    /** The same with its projects. What has no known project yet stays as it was, so that no event goes to a wrong one. */
    Picture ownedBy(Function<Resource, Optional<String>> owners, Picture before) {
        Map<String, String> found = new HashMap<>();
        Attribution attribution = new Attribution(owners, before, found);
        return new Picture(nodes, warnings,
                attribution.of(deployments, before.deployments, (name, any) -> Resource.deployment(name)),
                attribution.of(failures, before.failures, (key, failure) -> Resource.deployment(failure.deployment())),
                attribution.of(accounts, before.accounts, (name, any) -> Resource.account(name)), found, lastMove, databases,
                volumes);
    }

    private record Attribution(Function<Resource, Optional<String>> owners, Picture before, Map<String, String> found) {

        <T> Map<String, T> of(Map<String, T> seen, Map<String, T> earlier, BiFunction<String, T, Resource> resourceOf) {
            Map<String, T> kept = new HashMap<>();
            seen.forEach((key, value) -> {
                Resource resource = resourceOf.apply(key, value);
                Optional<String> owner = owners.apply(resource);
                if (owner.isPresent() || earlier.containsKey(key)) {
                    kept.put(key, owner.isPresent() ? value : earlier.get(key));
                    owner.or(() -> Optional.ofNullable(before.projectOf(resource)))
                            .filter(project -> !project.equals(Resource.DEFAULT_PROJECT))
                            .ifPresent(project -> found.put(resource.toString(), project));
                }
            });
            return kept;
        }
    }

    enum Presence { UP, LEFT, LOST }

    record Node(Presence presence, long startedAtMillis) {}

    /** @param node empty for a problem of the whole cloud */
    record Warning(String node, String text) {}

    /**
     * @param counts of instances, by role
     * @param paused by role, for the roles that have a scale rule: whether a person's count pauses it
     * @param held whether a budget keeps the roles that follow a rule at zero
     * @param lastDecision the revision of the newest decision that has its event. It never falls, and outlives the rules
     */
    record Deployment(long createdAtMillis, boolean stopped, Map<String, Integer> counts, Past past,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, Boolean> paused,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean held,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) long lastDecision) {

        Deployment {
            paused = Objects.requireNonNullElse(paused, Map.of());
        }

        Deployment(long createdAtMillis, boolean stopped, Map<String, Integer> counts, Past past) {
            this(createdAtMillis, stopped, counts, past, Map.of(), false, 0);
        }
    }

    /** The newest versions and failed runs of a deployment, oldest first. */
    record Past(List<Version> versions, List<FailedRun> failedRuns) {

        static final Past NONE = new Past(List.of(), List.of());
    }

    record Version(int number, Cause cause, Outcome outcome, String error) {}

    record FailedRun(String role, int number, long endedAtMillis, String error) {}

    record Database(String id, String project, Primary primary, boolean waits, boolean readOnly,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean archiveFails,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean failedTest) {}

    /** The last one that was seen serving. */
    record Primary(String node, long epoch, long failovers) {

        static final Primary NONE = new Primary("", 0, 0);
    }

    record Failure(String deployment, String error) {}
}
