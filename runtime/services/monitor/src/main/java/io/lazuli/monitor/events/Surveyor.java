package io.lazuli.monitor.events;

import io.lazuli.api.monitor.DatabaseFacts;
import io.lazuli.api.monitor.TroubleApi;
import io.lazuli.fabric.account.Account;
import io.lazuli.fabric.account.AccountService;
import io.lazuli.fabric.api.FabricService;
import io.lazuli.fabric.api.FabricService.DeploymentInfo;
import io.lazuli.fabric.api.JobService;
import io.lazuli.fabric.api.JobService.JobList;
import io.lazuli.fabric.api.Rebalancing;
import io.lazuli.fabric.api.UpdateService.History;
import io.lazuli.monitor.events.Picture.FailedRun;
import io.lazuli.monitor.events.Picture.Past;
import io.lazuli.monitor.events.Picture.Version;
import io.lazuli.service.Hooks;
import io.lazuli.service.projects.Ownership;
import io.lazuli.service.projects.Projects;
import io.lazuli.spec.agent.RunResult;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/** Asks the parts of the cloud for a {@link Survey}. It asks only actors that are always awake. One thread; blocks. */
final class Surveyor {

    private static final long ANSWER_TIMEOUT_MILLIS = 3_000;
    /** Deployments that are asked for their past in one survey. They take turns. */
    private static final int MAX_PASTS = 25;
    private static final int MAX_PAST_ENTRIES = 8;
    /** With more accounts, none has events. */
    private static final int MAX_ACCOUNTS = 10_000;

    private final FabricService fabric;
    private final AccountService accounts;
    private final Projects projects;
    private final Hooks.DatabaseStates databases;
    private final List<Hooks.TroubleSource> troubles;
    private String lastAsked = "";

    Surveyor(FabricService fabric, AccountService accounts, Projects projects, Hooks.DatabaseStates databases,
            List<Hooks.TroubleSource> troubles) {
        this.fabric = fabric;
        this.accounts = accounts;
        this.projects = projects;
        this.databases = databases;
        this.troubles = troubles;
    }

    Survey survey(CompletionStage<Survey.Members> members) {
        var seenMembers = inTime(members);
        var seenAccounts = inTime(accounts("", new HashMap<>()));
        var instances = inTime(fabric.instances(Optional.empty()));
        Optional<List<DeploymentInfo>> deployments = inTime(fabric.deployments()).join();
        Map<String, Past> pasts = pasts(deployments.orElse(List.of()));
        return new Survey(seenMembers.join(), deployments, pasts, instances.join(), seenAccounts.join());
    }

    /** It does not block. The result is empty if no answer comes. */
    CompletableFuture<Optional<List<DatabaseFacts.Database>>> databases() {
        return inTime(databases.read());
    }

    /** The same for the troubles of volumes. */
    CompletableFuture<Optional<List<TroubleApi.Trouble>>> volumes() {
        return troubles.stream().filter(source -> source.what().equals(Hooks.TroubleSource.VOLUMES)).findAny()
                .map(source -> inTime(source.reader().get()))
                .orElseGet(() -> CompletableFuture.completedFuture(Optional.empty()));
    }

    /** Oldest first; none if no answer comes. */
    List<Rebalancing.Move> moves() {
        return inTime(fabric.rebalancing()).join().map(Rebalancing::moves).orElse(List.of());
    }

    /** To be asked after the survey, so that it knows what that has found. It knows nothing if no answer comes. */
    Ownership ownership() {
        return inTime(projects.ownership()).join().orElseGet(() -> new Ownership(Map.of()));
    }

    private CompletionStage<Map<String, Long>> accounts(String from, Map<String, Long> found) {
        return accounts.list(from, MAX_ACCOUNTS).thenCompose(page -> {
            page.accounts().stream().filter(account -> account.phase() == Account.Phase.ACTIVE)
                    .forEach(account -> found.put(account.name(), account.createdAtMillis()));
            if (found.size() > MAX_ACCOUNTS) {
                throw new IllegalStateException("more than " + MAX_ACCOUNTS + " accounts");
            }
            return page.next().map(next -> accounts(next, found)).orElseGet(() -> CompletableFuture.completedStage(found));
        });
    }

    private Map<String, Past> pasts(List<DeploymentInfo> deployments) {
        List<String> names = deployments.stream().filter(info -> !info.removing()).map(DeploymentInfo::name)
                .sorted(Comparator.comparing((String name) -> name.compareTo(lastAsked) <= 0).thenComparing(name -> name))
                .limit(MAX_PASTS).toList();
        Map<String, CompletableFuture<Optional<Past>>> asked = new HashMap<>();
        for (String name : names) {
            asked.put(name, inTime(fabric.updates().history(name).thenCombine(fabric.jobs().list(name), Surveyor::past)));
            lastAsked = name;
        }
        Map<String, Past> pasts = new HashMap<>();
        asked.forEach((name, answer) -> answer.join().ifPresent(past -> pasts.put(name, past)));
        return pasts;
    }

    private static Past past(History history, JobList jobs) {
        // A live first version that fails has the events of its instances.
        List<Version> versions = history.versions().stream().map(entry -> new Version(entry.version(), entry.cause(),
                entry.version() == 1 ? entry.outcome() : entry.shownOutcome(), Survey.cut(entry.error()))).toList();
        List<FailedRun> failed = jobs.runs().stream().filter(run -> run.cause().trigger() != JobService.Trigger.INTERACTIVE)
                .filter(run -> run.result().state() == RunResult.State.FAILED || run.result().state() == RunResult.State.LOST)
                .map(run -> new FailedRun(run.role(), run.number(), run.endedAtMillis(), Survey.cut(run.result().error())))
                .sorted(Comparator.comparing(FailedRun::endedAtMillis)).toList();
        return new Past(newest(versions), newest(failed));
    }

    private static <T> List<T> newest(List<T> oldestFirst) {
        return oldestFirst.subList(Math.max(0, oldestFirst.size() - MAX_PAST_ENTRIES), oldestFirst.size());
    }

    private static <T> CompletableFuture<Optional<T>> inTime(CompletionStage<T> call) {
        return call.toCompletableFuture().handle((answer, failure) -> Optional.ofNullable(answer))
                .completeOnTimeout(Optional.empty(), ANSWER_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
    }
}
