package io.lazuli.cluster.links;

import io.lazuli.api.monitor.Links;
import io.lazuli.cluster.links.LinkReport.Contact;
import io.lazuli.cluster.links.LinkReport.Fault;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.HostPort;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Gathers the reports for {@link LinkEvidence}. It sends nothing unless somebody asks. Any thread may use it. */
public final class LinkSurvey {

    private static final Duration REUSE_FOR = Duration.ofSeconds(2);
    /** Longer than a downed node needs to open its ports again. */
    private static final Duration REMEMBER_FOR = Duration.ofSeconds(30);

    /** A node that has started lately knows the voters that are no members only by their addresses. */
    public record Result(Links links, Map<String, String> namesByRaftAddress) {

        public static final Result NONE = new Result(Links.NONE, Map.of());
    }

    private record Dated<T>(T value, long atNanos) {}

    private final LinkProbe probe;
    private final Supplier<Set<HostPort>> formerMembers;
    private final Clock clock;
    private volatile Dated<List<Fault>> faults = new Dated<>(List.of(), 0);
    private volatile Dated<Result> latest = new Dated<>(Result.NONE, 0);
    /** Both are null at first, and guarded by this object. */
    private Set<String> sharedSuspects;
    private CompletableFuture<Result> shared;

    /** @param formerMembers the cluster addresses that this node remembers or was told to join. It may block */
    public LinkSurvey(LinkProbe probe, Supplier<Set<HostPort>> formerMembers, Clock clock) {
        this.probe = probe;
        this.formerMembers = formerMembers;
        this.clock = clock;
    }

    /** Those who ask about the same suspects at about the same time share one survey. */
    public synchronized CompletableFuture<Result> shared(SurveyScope scope) {
        Set<String> suspects = Set.copyOf(scope.suspects());
        if (!suspects.equals(sharedSuspects) || (shared.isDone() && within(REUSE_FOR, latest).isEmpty())) {
            sharedSuspects = suspects;
            shared = fresh(scope);
        }
        return shared.copy();
    }

    public CompletableFuture<Result> fresh(SurveyScope scope) {
        return CompletableFuture.supplyAsync(
                () -> survey(scope.with(formerMembers.get().stream().map(HostPort::toString).toList())),
                Thread::startVirtualThread);
    }

    /** For those who cannot wait. During a survey it may have faults that are not confirmed yet. */
    public Result latest() {
        return within(REMEMBER_FOR, latest).orElse(Result.NONE);
    }

    /** It blocks. */
    Optional<LinkReport> reportOf(String witness, List<String> targets) {
        return witness.equals(probe.ownAddress())
                ? Optional.of(probe.report(targets, within(REMEMBER_FOR, faults).orElse(List.of())))
                : probe.ask(witness, witness, targets);
    }

    private Result survey(SurveyScope scope) {
        LinkEvidence evidence = round(scope);
        List<Fault> found = evidence.faults();
        List<Fault> confirmed = evidence.faultsConfirmedBy(evidence.remembered());
        if (!confirmed.equals(found)) {
            publish(evidence, found);
            evidence = round(scope);
            confirmed = evidence.faultsConfirmedBy(found);
        }
        if (!confirmed.isEmpty()) {
            faults = new Dated<>(confirmed, clock.nanos());
        }
        return publish(evidence, confirmed);
    }

    private Result publish(LinkEvidence evidence, List<Fault> believed) {
        Result result = new Result(evidence.judge(believed), evidence.reports().stream()
                .collect(Collectors.toMap(LinkReport::raftAddress, LinkReport::node, (one, other) -> one)));
        latest = new Dated<>(result, clock.nanos());
        return result;
    }

    /** A witness that does not answer this node is asked through one that it has answered. */
    private LinkEvidence round(SurveyScope scope) {
        String self = probe.ownAddress();
        List<String> witnesses = new ArrayList<>(scope.witnesses(self));
        List<LinkReport> direct = LinkProbe.inParallel(witnesses, witness -> reportOf(witness, scope.targetsOf(witness, self)))
                .stream().flatMap(Optional::stream).toList();
        direct.forEach(report -> witnesses.remove(report.address()));
        List<LinkReport> all = new ArrayList<>(direct);
        LinkProbe.inParallel(witnesses, witness -> direct.stream()
                        .filter(report -> !report.address().equals(self)
                                && report.contact(witness).filter(Contact::answered).isPresent())
                        .findFirst().flatMap(relay -> probe.ask(relay.address(), witness, scope.targetsOf(witness, self))))
                .forEach(report -> report.ifPresent(all::add));
        return new LinkEvidence(scope, all);
    }

    private <T> Optional<T> within(Duration age, Dated<T> dated) {
        return Optional.of(dated.value()).filter(value -> clock.nanos() - dated.atNanos() < age.toNanos());
    }
}
