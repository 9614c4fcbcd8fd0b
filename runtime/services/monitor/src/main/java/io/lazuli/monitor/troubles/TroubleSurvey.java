package io.lazuli.monitor.troubles;

import io.lazuli.api.Resource;
import io.lazuli.api.monitor.HubFacts;
import io.lazuli.api.monitor.TroubleApi.Kind;
import io.lazuli.api.monitor.TroubleApi.Trouble;
import io.lazuli.api.monitor.TroubleApi.Troubles;
import io.lazuli.api.workflow.HubApi;
import io.lazuli.fabric.api.FabricService;
import io.lazuli.fabric.api.Work;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.Failures;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.monitor.troubles.TroubleRules.Taker;
import io.lazuli.service.Hooks;
import io.lazuli.service.projects.Ownership;
import io.lazuli.service.projects.Projects;
import io.lazuli.storage.store.RowStore;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Looks for the troubles of the whole cloud. It asks the controller, and reads only accounts that have a role with a queue.
 * A part that does not answer is named as unchecked. It blocks.
 *
 * @param homeAccount that of the default project
 * @param hubs gives the facts of workflows
 */
public record TroubleSurvey(
        FabricService fabric, RowStore store, Projects projects, String homeAccount, Supplier<CompletionStage<HubFacts>> hubs,
        Hooks.DatabaseStates databases, List<Hooks.TroubleSource> others, Clock clock) {

    static final long ANSWER_TIMEOUT_MILLIS = 3_000;

    private static final Logger LOG = LoggerFactory.getLogger(TroubleSurvey.class);

    /** All troubles, the gravest first. */
    public Troubles all() {
        if (!isPossible()) {
            return new Troubles(List.of(), 0, List.of("failing work is looked for when all nodes are upgraded and have started"));
        }
        List<String> unchecked = new ArrayList<>();
        var instances = inTime(fabric.instances(Optional.empty()));
        var facts = inTime(hubs.get());
        var states = inTime(databases.read());
        List<Trouble> found = ofWork(work(unchecked), unchecked);
        await(instances, "instances", unchecked).ifPresent(all -> {
            found.addAll(TroubleRules.ofInstances(all));
            found.addAll(TroubleRules.ofRoom(all));
            found.addAll(TroubleRules.ofBlockedKeys(all));
        });
        List<HubFacts.Hub> notable = await(facts, "workflows", unchecked).map(HubFacts::notable).orElse(List.of());
        if (!notable.isEmpty()) {
            await(inTime(projects.ownership()), "workflows", unchecked).ifPresent(
                    owners -> notable.forEach(hub -> TroubleRules.of(hub, isOfDeployment(hub, owners)).ifPresent(found::add)));
        }
        await(states, "databases", unchecked).ifPresent(all -> {
            all.stream().filter(one -> one.state() != null).forEach(one -> found.addAll(one.state().troubles()));
            if (all.stream().anyMatch(one -> one.state() == null)) {
                unchecked.add("some databases were not looked at: no answer came in time");
            }
        });
        others.forEach(source -> await(inTime(source.reader().get()), source.what(), unchecked).ifPresent(found::addAll));
        found.sort(Comparator.comparing(trouble -> Kind.valueOf(trouble.kind().toUpperCase(Locale.ROOT))));
        return new Troubles(List.copyOf(found), 0, List.copyOf(unchecked));
    }

    boolean isPossible() {
        return store.formatLevel().hasReached(FormatLevel.APPLICATIONS);
    }

    /** By the names of the deployments. */
    List<Work> work(List<String> unchecked) {
        return await(inTime(fabric.work()), "jobs, updates and queues", unchecked).orElse(List.of()).stream()
                .sorted(Comparator.comparing(Work::deployment)).toList();
    }

    List<Trouble> ofBlockedKeys(List<String> unchecked) {
        return await(inTime(fabric.instances(Optional.empty())), "instances", unchecked).map(TroubleRules::ofBlockedKeys)
                .orElse(List.of());
    }

    /** Those of jobs, updates, scaling and queues. What cannot be looked at is added to {@code unchecked}. */
    List<Trouble> ofWork(List<Work> all, List<String> unchecked) {
        long nowMillis = clock.epochMillis();
        List<Trouble> found = new ArrayList<>();
        Map<String, List<Taker>> byAccount = new TreeMap<>();
        for (Work work : all) {
            work.scalings().forEach(scaling -> TroubleRules.of(work.deployment(), scaling, nowMillis).ifPresent(found::add));
            work.setbacks().forEach(workProblem -> found.add(TroubleRules.of(work.deployment(), workProblem)));
            work.receivers().forEach(receiver -> byAccount
                    .computeIfAbsent(work.account().isEmpty() ? homeAccount : work.account(), account -> new ArrayList<>())
                    .add(new Taker(work.deployment(), receiver,
                            work.scalings().stream().anyMatch(scaling -> scaling.role().equals(receiver.role())))));
        }
        QueueSurvey survey = new QueueSurvey(store, nowMillis);
        byAccount.forEach((account, takers) -> {
            QueueSurvey.Queues queues =
                    survey.of(account, takers.stream().map(taker -> taker.receiver().queue()).collect(Collectors.toSet()));
            found.addAll(TroubleRules.ofQueues(account, takers, queues.existing(), queues.backlogs(), nowMillis));
        });
        if (!survey.isComplete()) {
            unchecked.add("some queues were not looked at: the store did not answer in time, or they are too many");
        }
        return found;
    }

    /** A hub of that name in the account of another project has nothing to do with the deployment. */
    private static boolean isOfDeployment(HubFacts.Hub hub, Ownership owners) {
        if (!hub.name().startsWith(HubApi.OF_DEPLOYMENT)) {
            return false;
        }
        Optional<String> project = owners.of(Resource.deployment(hub.name().substring(HubApi.OF_DEPLOYMENT.length())));
        return project.isPresent() && project.equals(owners.of(Resource.account(hub.account())));
    }

    private static <T> CompletionStage<T> inTime(CompletionStage<T> call) {
        return call.toCompletableFuture().copy().orTimeout(ANSWER_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
    }

    private static <T> Optional<T> await(CompletionStage<T> call, String what, List<String> unchecked) {
        try {
            return Optional.of(call.toCompletableFuture().join());
        } catch (CompletionException e) {
            LOG.debug("{} cannot be looked at now: {}", what, Failures.cause(e).toString());
            unchecked.add(what + " were not looked at: no answer came in time");
            return Optional.empty();
        }
    }
}
