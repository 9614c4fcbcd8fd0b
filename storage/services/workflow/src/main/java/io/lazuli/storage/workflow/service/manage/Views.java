package io.lazuli.storage.workflow.service.manage;

import io.lazuli.api.workflow.WorkflowApi;
import io.lazuli.api.workflow.WorkflowApi.HistoryEvent;
import io.lazuli.api.workflow.WorkflowDetail;
import io.lazuli.api.workflow.WorkflowDetail.Wait;
import io.lazuli.storage.workflow.Events;
import io.lazuli.storage.workflow.WorkflowLimits;
import io.lazuli.storage.workflow.client.Snapshot;
import io.lazuli.storage.workflow.hub.HubReply;
import io.lazuli.storage.workflow.proto.Ended;
import io.lazuli.storage.workflow.proto.Head;
import io.lazuli.storage.workflow.rows.History;
import io.lazuli.storage.workflow.rows.HubRows;
import io.lazuli.storage.workflow.rows.Phase;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/** Puts workflows into the API's form. Pure. */
public final class Views {

    static final int MAX_WAITS = 20;

    private Views() {}

    /** Whether it has an episode that a worker could take now. */
    static boolean needsWorker(Head head) {
        return (head.getEpisodeDue() || head.getInboxList().stream().anyMatch(bytes -> bytes != 0)) && !head.getAwaitsStart()
                && (Phase.of(head) == Phase.PENDING || Phase.of(head) == Phase.RUNNING);
    }

    /** @param lanes of its hub, as far as they are known */
    public static WorkflowApi.Summary summary(Snapshot snapshot, List<HubReply.LaneView> lanes) {
        Head head = snapshot.head();
        boolean unserved = needsWorker(head) && lanes.stream().anyMatch(lane -> lane.episodes() && !lane.served() && !lane.held()
                && !lane.large() && lane.name().equals(head.getName()) && lane.version().equals(head.getVersion().getValue()));
        String problem = snapshot.ended().filter(Ended::hasFailure)
                .map(ended -> Line.error(HistoryPages.failure(ended.getFailure())))
                .orElse(head.hasHold() ? head.getHold().getReason() : null);
        return new WorkflowApi.Summary(head.getId(), head.getName(), version(head), Phase.of(head).word(),
                head.getCreatedMillis(),
                head.getUpdatedMillis(), completedMillis(head), parentId(head), unserved, problem);
    }

    /** Without what only durable entities can tell. */
    public static WorkflowDetail detail(History history, Optional<String> customStatus, HubReply.OpenWork work,
            boolean cancelable, WorkflowApi.ShowWorkflow request) {
        return detail(history, customStatus, work, EntityWaits.UNKNOWN, cancelable, request);
    }

    /** @param request chooses the part of the timeline */
    static WorkflowDetail detail(History history, Optional<String> customStatus, HubReply.OpenWork work, EntityWaits entities,
            boolean cancelable, WorkflowApi.ShowWorkflow request) {
        Head head = history.head();
        boolean finished = Phase.of(head).isFinished();
        List<Line> lines = Timeline.of(history);
        List<Wait> waits = Waits.of(history, lines, work, entities);
        int from = Math.clamp(Objects.requireNonNullElse(request.from(), lines.size() - request.maxEntries()), 0, lines.size());
        Optional<HistoryEvent> start = firstOf(lines, "started");
        Optional<HistoryEvent> end = firstOf(lines, "ended");
        int events = head.getHistoryEvents() + history.inbox().size();
        long bytes = head.getHistoryBytes() + history.inbox().stream().mapToLong(Events::bytesOf).sum();
        return new WorkflowDetail(head.getId(), head.getName(), version(head), head.getExecutionId(), Phase.of(head).word(),
                head.getCreatedMillis(), head.getUpdatedMillis(), completedMillis(head), parentId(head),
                new TreeMap<>(head.getTagsMap()), start.map(HistoryEvent::payload).orElse(null),
                end.map(HistoryEvent::payload).orElse(null), customStatus.orElse(null),
                end.map(HistoryEvent::failure).orElse(null),
                cancelable, events, bytes, warnings(head),
                waits.stream().limit(MAX_WAITS).toList(),
                waits.size(), lines.stream().skip(from).limit(request.maxEntries()).map(line -> line.entry(finished)).toList(),
                from, lines.size(), rounds(head), head.getRoundsCount() == 0 ? null : head.getRoundMillis());
    }

    private static List<WorkflowDetail.Round> rounds(Head head) {
        return head.getRoundsCount() == 0 ? null : head.getRoundsList().stream()
                .map(one -> new WorkflowDetail.Round(one.getStartedMillis(), one.getEndedMillis(), one.getHistoryEvents()))
                .toList();
    }

    private static List<String> warnings(Head head) {
        if (head.getOverLimit() && !Phase.of(head).isFinished()) {
            return List.of("it has passed a limit, so it compensates and then fails");
        }
        return !HubRows.hasLongHistory(head) ? List.of() : List.of("its history has " + head.getHistoryEvents() + " of at most "
                + WorkflowLimits.MAX_HISTORY_EVENTS + " events, and " + (head.getHistoryBytes() >> 20) + " of at most "
                + (WorkflowLimits.MAX_HISTORY_BYTES >> 20) + " MiB; it fails at either limit, so let it continue as new");
    }

    private static Optional<HistoryEvent> firstOf(List<Line> lines, String kind) {
        return lines.stream().filter(line -> line.kind.equals(kind)).findFirst().map(line -> line.last().action);
    }

    private static String version(Head head) {
        return head.getVersion().getValue().isEmpty() ? null : head.getVersion().getValue();
    }

    private static Long completedMillis(Head head) {
        return head.getCompletedMillis() == 0 ? null : head.getCompletedMillis();
    }

    private static String parentId(Head head) {
        return head.hasParent() ? head.getParent().getId() : null;
    }
}
