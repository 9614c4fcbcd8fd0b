package io.lazuli.storage.workflow.service.manage;

import io.lazuli.api.workflow.WorkflowApi.HistoryEvent;
import io.lazuli.api.workflow.WorkflowDetail.Wait;
import io.lazuli.storage.workflow.Events;
import io.lazuli.storage.workflow.WorkToken;
import io.lazuli.storage.workflow.hub.HubReply;
import io.lazuli.storage.workflow.proto.Head;
import io.lazuli.storage.workflow.rows.History;
import io.lazuli.storage.workflow.rows.Phase;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Says what a workflow waits for. Pure. */
final class Waits {

    /** How a role begins the reason of a hold by an exception. */
    private static final String THROWN = "the code has thrown ";

    private Waits() {}

    /** Those that are stuck come first. Empty for a workflow that has finished. */
    static List<Wait> of(History history, List<Line> lines, HubReply.OpenWork work, EntityWaits entities) {
        Head head = history.head();
        if (Phase.of(head).isFinished()) {
            return List.of();
        }
        Map<Integer, HubReply.WorkView> items =
                work.items().stream().collect(Collectors.toMap(HubReply.WorkView::taskId, item -> item));
        List<Wait> waits = new ArrayList<>();
        if (work.paused()) {
            waits.add(pausedHub(head.getUpdatedMillis()));
        }
        ofItself(history, lines, items.get(WorkToken.EPISODE)).ifPresent(waits::add);
        lines.stream().filter(Line::isOpen).forEach(line -> ofLine(head, line, items, entities).ifPresent(waits::add));
        // A history does not tell whether the code waits for a signal. It may do so beside any timer.
        if (waits.stream().allMatch(wait -> wait.kind().equals("timer"))) {
            waits.add(plain("signal", waits.isEmpty() ? "a signal" : "a signal, if its code expects one", head.getEpisodeMillis(),
                    false));
        }
        waits.sort(Comparator.comparing(wait -> !wait.stuck()));
        return waits;
    }

    static Wait pausedHub(long sinceMillis) {
        return plain("hub", "its hub, which is paused until it is resumed", sinceMillis, true);
    }

    /** @param episode null if the hub has none open */
    private static Optional<Wait> ofItself(History history, List<Line> lines, HubReply.WorkView episode) {
        Head head = history.head();
        if (Phase.of(head) == Phase.SUSPENDED) {
            long sinceMillis = lines.stream().filter(line -> line.kind.equals("suspended"))
                    .mapToLong(line -> line.last().action.timeMillis()).max().orElse(head.getUpdatedMillis());
            return Optional.of(plain("resume", "somebody to resume it", sinceMillis, true));
        }
        if (head.hasHold()) {
            String reason = head.getHold().getReason();
            String code = reason.startsWith(THROWN) ? "corrected code: " : "code that matches its history: ";
            return Optional.of(plain("code", code + reason, head.getHold().getSinceMillis(), true));
        }
        if (head.getAwaitsStart()) {
            return Optional.of(new Wait("start", "the time of its start", head.getCreatedMillis(), false, null, null,
                    head.getStartMillis(), null, null, null, null, null));
        }
        String version = head.getVersion().getValue().isEmpty() ? "" : " in version " + head.getVersion().getValue();
        // After a rewind an episode may be due without any event.
        return history.inbox().stream().findFirst().map(first -> Events.floorMillis(first.getTime()))
                .or(() -> Optional.of(head.getUpdatedMillis()).filter(millis -> head.getEpisodeDue()))
                .map(sinceMillis -> item("worker", "the workflow '" + head.getName() + "'" + version, head.getName(), sinceMillis,
                        episode));
    }

    private static Optional<Wait> ofLine(Head head, Line line, Map<Integer, HubReply.WorkView> items, EntityWaits entities) {
        HistoryEvent action = line.last().action;
        long sinceMillis = action.timeMillis();
        return Optional.ofNullable(switch (line.kind) {
            case "step" -> item("step", "the step '" + action.name() + "'", action.name(), sinceMillis, items.get(action.step()));
            case "child" -> new Wait("child", "the child '" + action.workflowId() + "'", sinceMillis, false, action.name(),
                    action.workflowId(), null, null, null, null, null, null);
            case "timer" -> new Wait("timer", "a timer", sinceMillis, false, null, null, action.fireAtMillis(), null, null, null,
                    null, null);
            case "call", "lock" -> action.entityIds() == null ? null : entities.of(head, line);
            default -> null;
        });
    }

    /** @param item null if it was answered after the history was read */
    static Wait item(String kind, String what, String name, long sinceMillis, HubReply.WorkView item) {
        Integer crashes = item == null || item.crashes() == 0 ? null : item.crashes();
        if (item != null && item.outSinceMillis() != 0) {
            return new Wait(kind, what + ", which runs at " + item.worker(), sinceMillis, false, name, null, null, item.worker(),
                    item.outSinceMillis(), item.deliveries(), crashes, null);
        }
        boolean stuck = item != null && !item.served();
        String text = !stuck ? "a worker to take " + what : item.large()
                ? "a worker that takes larger items: the history of " + what + " is too large; the hub can allow more"
                : "a worker: none serves " + what;
        return new Wait(kind, text, sinceMillis, stuck, name, null, null, null, null,
                item == null ? null : item.deliveries(), crashes, null);
    }

    private static Wait plain(String kind, String text, long sinceMillis, boolean stuck) {
        return new Wait(kind, text, sinceMillis, stuck, null, null, null, null, null, null, null, null);
    }
}
