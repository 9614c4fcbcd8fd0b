package io.lazuli.storage.workflow.client;

import io.lazuli.kernel.Failures;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.storage.workflow.WorkflowException;
import io.lazuli.storage.workflow.proto.Command;
import io.lazuli.storage.workflow.proto.Event;
import io.lazuli.storage.workflow.proto.Head;
import io.lazuli.storage.workflow.proto.Remark;
import io.lazuli.storage.workflow.proto.Signal;
import io.lazuli.storage.workflow.proto.Status;
import io.lazuli.storage.workflow.proto.TerminateRequest;
import io.lazuli.storage.workflow.rows.Ancestry;
import io.lazuli.storage.workflow.rows.HubRows;
import io.lazuli.storage.workflow.rows.Phase;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Acts on many workflows. The caller first gets each of them as {@link Counted}, and hands those back in batches. So nothing is
 * touched that was not counted, and no paging runs beside the changes. A batch may be repeated: what it has done is then skipped.
 * It fails as a whole if the hub is busy or silent.
 */
public final class Bulk {

    /** Enough to share a commit. With the largest signal they are a third of what a hub queues. */
    private static final int CONCURRENT_COMMANDS = 16;
    /** Of a command whose workflow continues as new between the read of its head and the command. */
    private static final int MAX_ATTEMPTS = 5;
    private static final int MAX_ANCESTORS = 32;

    public enum Effect { DONE, SKIPPED, REFUSED }

    /** @param reason empty if it was done */
    public record Outcome(String id, Effect effect, String reason) {}

    /**
     * @param withParent how many more belong to the selection, but are left to the rewind of a parent
     * @param cursor of the next page; empty after the last
     */
    public record Page(List<Counted> workflows, int withParent, String cursor) {}

    /** Is given a workflow that is still the counted one, and still has a wanted phase. */
    private interface Action {
        CompletionStage<Outcome> on(Counted counted, Head head);
    }

    private final HubAccess hub;

    Bulk(HubAccess hub) {
        this.hub = hub;
    }

    /** The oldest come first, so that a parent is acted on before its children. */
    public CompletionStage<Page> count(Selection selection, boolean forRewind, String cursor) {
        return hub.heads(selection, false, Listing.MAX_PAGE, cursor).thenCompose(page -> {
            Map<String, Head> lines = new HashMap<>();
            page.values().stream().filter(head -> forRewind).forEach(head -> lines.put(head.getId(), head));
            return belowSelected(selection, lines, 0, new HashSet<>()).thenApply(below -> new Page(
                    page.values().stream().filter(head -> !below.contains(head.getId())).map(Counted::of).toList(), below.size(),
                    page.cursor()));
        });
    }

    /** One that has got this signal since the count is skipped. After a continue-as-new that is unknown, so it is skipped too. */
    public CompletionStage<List<Outcome>> signal(List<Counted> batch, Set<Phase> phases, Signal signal) {
        Checks.name("a signal", signal.getName());
        Checks.payload("a signal", signal.getInput());
        return apply(batch, phases, (counted, head) -> head.getExecution() != counted.execution()
                ? skipped(counted, "it has continued as new or was rewound since the count")
                : hasReceived(counted, head, signal).thenCompose(received -> received
                        ? skipped(counted, "it has got this signal since the count") : send(counted, signal)));
    }

    /** It also ends a workflow that has continued as new since the count. */
    public CompletionStage<List<Outcome>> terminate(List<Counted> batch, Set<Phase> phases, TerminateRequest request) {
        Checks.payload("an output", request.getOutput());
        return apply(batch, phases, terminating(phases, request, 1));
    }

    /** One that was rewound since the count is skipped, also if it has failed again. */
    public CompletionStage<List<Outcome>> rewind(List<Counted> batch, String reason) {
        Remark remark = HubClient.remark(reason).build();
        Action action = (counted, head) -> head.getExecution() != counted.execution()
                ? skipped(counted, "it was rewound since the count")
                : new RewindCheck(hub).of(head).thenCompose(allowed -> hub.change(command(head).setRewind(remark)))
                        .thenApply(changed -> done(counted));
        return hub.hubs().retries.reached(FormatLevel.REWIND, "rewinds")
                .thenCompose(reached -> apply(batch, Set.of(Phase.FAILED), action));
    }

    /**
     * Finds those that have an ancestor in the selection, with only failed workflows between. A rewind does not reach the
     * children of earlier rounds.
     *
     * @param lines by the id of a selected workflow, the ancestor that the search has reached
     */
    private CompletionStage<Set<String>> belowSelected(
            Selection selection, Map<String, Head> lines, int depth, Set<String> below) {
        lines.values().removeIf(head -> !head.hasParent());
        if (lines.isEmpty() || depth == MAX_ANCESTORS) {
            return CompletableFuture.completedStage(below);
        }
        return heads(lines.values().stream().map(head -> head.getParent().getId())).thenCompose(parents -> {
            Map<String, Head> next = new HashMap<>();
            lines.forEach((id, child) -> Optional.ofNullable(parents.get(child.getParent().getId()))
                    .filter(parent -> parent.getStatus() == Status.FAILED && Ancestry.isOfLastRound(parent, child))
                    .ifPresent(parent -> {
                        if (selection.covers(parent)) {
                            below.add(id);
                        } else {
                            next.put(id, parent);
                        }
                    }));
            return belowSelected(selection, next, depth + 1, below);
        });
    }

    private CompletionStage<List<Outcome>> apply(List<Counted> batch, Set<Phase> phases, Action action) {
        List<Outcome> outcomes = new ArrayList<>();
        CompletionStage<?> last = CompletableFuture.completedStage(null);
        for (int from = 0; from < batch.size(); from += CONCURRENT_COMMANDS) {
            List<Counted> wave = batch.subList(from, Math.min(batch.size(), from + CONCURRENT_COMMANDS));
            last = last.thenCompose(before -> wave(wave, phases, action)).thenAccept(outcomes::addAll);
        }
        return last.thenApply(done -> outcomes);
    }

    private CompletionStage<List<Outcome>> wave(List<Counted> wave, Set<Phase> phases, Action action) {
        return heads(wave.stream().map(Counted::id)).thenCompose(heads -> Listing.all(wave.stream().map(counted -> {
            Head head = heads.get(counted.id());
            if (head == null || !counted.isSameWorkflow(head)) {
                return skipped(counted, "it was purged or replaced since the count");
            }
            return !phases.contains(Phase.of(head)) ? skipped(counted, "it is " + Phase.of(head).word() + " by now")
                    : Retries.guarded(() -> action.on(counted, head)).exceptionallyCompose(failure -> refused(counted, failure));
        })));
    }

    private Action terminating(Set<Phase> phases, TerminateRequest request, int attempt) {
        return (counted, head) -> hub.change(command(head).setTerminate(request)).thenCompose(changed -> {
            if (changed || attempt == MAX_ATTEMPTS) {
                return CompletableFuture.completedStage(changed ? done(counted)
                        : new Outcome(counted.id(), Effect.REFUSED, "it continues as new too fast; terminate it by its id"));
            }
            return wave(List.of(counted), phases, terminating(phases, request, attempt + 1)).thenApply(List::getFirst);
        });
    }

    private CompletionStage<Boolean> hasReceived(Counted counted, Head head, Signal signal) {
        long nextEvent = Counted.of(head).nextEvent();
        if (nextEvent <= counted.nextEvent()) {
            return CompletableFuture.completedStage(false);
        }
        AtomicBoolean found = new AtomicBoolean();
        return hub.atPlace(place -> hub.hubs().rows(place).each(
                HubRows.event(head.getId(), counted.nextEvent()), HubRows.event(head.getId(), nextEvent),
                row -> found.compareAndSet(false, HubRows.parse(Event.parser(), row.value()).getSignal().equals(signal))))
                .thenApply(read -> found.get());
    }

    /** The call's name follows from its content. So the hub takes it once, also from a batch and its repetition that overlap. */
    private CompletionStage<Outcome> send(Counted counted, Signal signal) {
        byte[] command = Command.newBuilder().setId(counted.id()).setExecution(counted.execution()).setSignal(signal).build()
                .toByteArray();
        long call = (UUID.nameUUIDFromBytes(command).getLeastSignificantBits()
                ^ UUID.nameUUIDFromBytes(counted.stamp().getBytes(StandardCharsets.UTF_8)).getMostSignificantBits()) | 1;
        return hub.atPlace(place -> hub.change(place, call, command)).thenApply(sent -> sent ? done(counted)
                : new Outcome(counted.id(), Effect.SKIPPED, "it has finished or continued as new since the count"));
    }

    /** By id, without those that are gone. */
    private CompletionStage<Map<String, Head>> heads(Stream<String> ids) {
        List<byte[]> keys = ids.distinct().map(HubRows::head).toList();
        return hub.read(rows -> rows.values(keys), values -> values.stream().allMatch(Optional::isEmpty))
                .thenApply(values -> values.stream().flatMap(Optional::stream).map(value -> HubRows.parse(Head.parser(), value))
                        .collect(Collectors.toMap(Head::getId, head -> head)));
    }

    private static Command.Builder command(Head head) {
        return Command.newBuilder().setId(head.getId()).setExecution(head.getExecution());
    }

    /** What concerns the whole hub ends the batch. */
    private static CompletionStage<Outcome> refused(Counted counted, Throwable failure) {
        if (!(Failures.cause(failure) instanceof WorkflowException refusal)) {
            return CompletableFuture.failedStage(failure);
        }
        return switch (refusal.reason()) {
            case NO_WORKFLOW -> skipped(counted, "it was purged since the count");
            case WRONG_STATUS, LIMIT ->
                    CompletableFuture.completedStage(new Outcome(counted.id(), Effect.REFUSED, refusal.getMessage()));
            default -> CompletableFuture.failedStage(failure);
        };
    }

    private static Outcome done(Counted counted) {
        return new Outcome(counted.id(), Effect.DONE, "");
    }

    private static CompletionStage<Outcome> skipped(Counted counted, String reason) {
        return CompletableFuture.completedStage(new Outcome(counted.id(), Effect.SKIPPED, reason));
    }
}
