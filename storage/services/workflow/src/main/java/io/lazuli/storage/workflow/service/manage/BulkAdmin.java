package io.lazuli.storage.workflow.service.manage;

import io.lazuli.api.ApiException;
import io.lazuli.api.workflow.BulkApi;
import io.lazuli.api.workflow.WorkflowApi;
import io.lazuli.storage.workflow.client.Bulk;
import io.lazuli.storage.workflow.client.Counted;
import io.lazuli.storage.workflow.proto.Signal;
import io.lazuli.storage.workflow.proto.TerminateRequest;
import io.lazuli.storage.workflow.rows.Phase;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/** What people do with a selection of workflows, in the words of {@link Bulk}. */
public record BulkAdmin(Backing backing) implements BulkOperations {

    private static final List<Phase> OPEN = Stream.of(Phase.values()).filter(phase -> !phase.isFinished()).toList();
    private static final String OF_OPEN = "the status of an open workflow";

    @Override
    public CompletionStage<BulkApi.Selected> select(BulkApi.Select request) {
        Bulk bulk = backing.client(request.account(), request.hub()).bulk();
        List<String> statuses = request.filter().statuses();
        Set<Phase> phases = switch (request.action()) {
            case "signal", "terminate" -> Words.phases(OF_OPEN, statuses, OPEN);
            case "rewind" -> Words.phases("the status for a rewind", statuses, List.of(Phase.FAILED));
            default -> throw ApiException.invalid("'action' must be signal, terminate or rewind");
        };
        return bulk.count(Words.selection(request.filter(), phases), request.action().equals("rewind"), request.marker())
                .thenApply(page -> new BulkApi.Selected(
                        page.workflows().stream().map(one -> new BulkApi.Stamped(one.id(), one.stamp())).toList(),
                        page.withParent(), page.cursor().isEmpty() ? null : page.cursor()));
    }

    @Override
    public CompletionStage<BulkApi.Report> signal(BulkApi.SignalAll request) {
        Signal.Builder signal = Signal.newBuilder().setName(request.batch().name());
        Words.payload(request.batch().payload().getBytes(StandardCharsets.UTF_8)).ifPresent(signal::setInput);
        return backing.client(request.account(), request.hub()).bulk()
                .signal(counted(request.batch().workflows()), Words.phases(OF_OPEN, request.statuses(), OPEN), signal.build())
                .thenApply(BulkAdmin::report);
    }

    @Override
    public CompletionStage<BulkApi.Report> terminate(BulkApi.TerminateAll request) {
        TerminateRequest.Builder order = TerminateRequest.newBuilder().setRecursive(request.recursive());
        Words.reason(new WorkflowApi.Remark(request.batch().reason())).ifPresent(order::setOutput);
        return backing.client(request.account(), request.hub()).bulk()
                .terminate(counted(request.batch().workflows()), Words.phases(OF_OPEN, request.statuses(), OPEN), order.build())
                .thenApply(BulkAdmin::report);
    }

    @Override
    public CompletionStage<BulkApi.Report> rewind(BulkApi.RewindAll request) {
        return backing.client(request.account(), request.hub()).bulk()
                .rewind(counted(request.batch().workflows()), request.batch().reason()).thenApply(BulkAdmin::report);
    }

    private static List<Counted> counted(List<BulkApi.Stamped> batch) {
        if (batch.isEmpty() || batch.size() > BulkApi.MAX_BATCH || batch.stream().anyMatch(Objects::isNull)) {
            throw ApiException.invalid("'workflows' must have 1 to " + BulkApi.MAX_BATCH + " workflows of a selection");
        }
        if (batch.stream().map(BulkApi.Stamped::id).distinct().count() < batch.size()) {
            throw ApiException.invalid("'workflows' has an id twice");
        }
        return batch.stream().map(one -> Counted.parse(one.id(), one.stamp())).toList();
    }

    private static BulkApi.Report report(List<Bulk.Outcome> outcomes) {
        return outcomes.stream().map(outcome -> {
            List<BulkApi.Example> example = List.of(new BulkApi.Example(outcome.id(), outcome.reason()));
            return switch (outcome.effect()) {
                case DONE -> new BulkApi.Report(1, 0, 0, List.of(), List.of());
                case SKIPPED -> new BulkApi.Report(0, 1, 0, example, List.of());
                case REFUSED -> new BulkApi.Report(0, 0, 1, List.of(), example);
            };
        }).reduce(BulkApi.Report.NOTHING, BulkApi.Report::plus);
    }
}
