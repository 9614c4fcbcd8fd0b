package io.lazuli.systemtest.workflows;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.grpc.StatusRuntimeException;
import io.lazuli.storage.workflow.Events;
import io.lazuli.storage.workflow.WorkToken;
import io.lazuli.storage.workflow.proto.Action;
import io.lazuli.storage.workflow.proto.Child;
import io.lazuli.storage.workflow.proto.EpisodeRequest;
import io.lazuli.storage.workflow.proto.Event;
import io.lazuli.storage.workflow.proto.Timer;
import io.lazuli.storage.workflow.proto.WorkItem;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Workers of {@link WorkflowTrialIT} that speak the protocol themselves, one at each node. They note each step that they are
 * handed. A workflow has ten steps, two children of one step each, and two timers. Each step appends its number to a text.
 */
final class WorkflowCrew implements AutoCloseable {

    static final String FLOW = "order";
    static final String RESULT = "0,1,2,0,4,6,7,8,0,10,12,13,";

    private static final String CHILD = "part";
    /** Steps, children and timers, in their order. */
    private static final Map<String, String> PLANS = Map.of(FLOW, "ssscstssscstss", CHILD, "s");
    private static final long TIMER_MILLIS = 1_000;
    private static final Duration POLL = Duration.ofMillis(50);
    private static final Duration RECONNECT_DELAY = Duration.ofMillis(200);

    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final Map<String, RawHub> connections = new ConcurrentHashMap<>();
    /** By execution. */
    private final Map<String, Queue<WorkToken>> handedOut = new ConcurrentHashMap<>();
    private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();
    private final AtomicInteger arrivedLate = new AtomicInteger();
    private final Map<String, CompletableFuture<Void>> stalls = new ConcurrentHashMap<>();
    private final Queue<RuntimeException> failures = new ConcurrentLinkedQueue<>();
    private volatile boolean closed;

    WorkflowCrew(List<String> nodes, Function<String, RawHub> connect) {
        nodes.forEach(node -> threads.execute(() -> {
            while (!closed) {
                try (RawHub hub = connect.apply(node)) {
                    connections.put(node, hub);
                    serve(node, hub);
                }
                LockSupport.parkNanos(RECONNECT_DELAY.toNanos());
            }
        }));
    }

    /** How many results of steps were acknowledged. */
    int steps() {
        return acknowledged.size();
    }

    /** The worker at this node loses its connection and its items. Another takes its place. */
    void kill(String node) {
        connections.get(node).close();
    }

    /** The worker at this node answers nothing until the result is completed. */
    CompletableFuture<Void> stall(String node) {
        CompletableFuture<Void> end = new CompletableFuture<>();
        stalls.put(node, end);
        return end;
    }

    /**
     * A token tells in which order a hub has handed out its items. A step leaves after the result of the one before is durable,
     * so
     * that one must never follow it.
     *
     * @return the figures
     */
    String verify() {
        assertEquals(List.of(), List.copyOf(failures));
        handedOut.forEach((execution, tokens) -> {
            List<Integer> steps = tokens.stream()
                    .sorted(Comparator.comparingLong(WorkToken::epoch).thenComparingLong(WorkToken::delivery))
                    .map(WorkToken::taskId).toList();
            assertEquals(steps.stream().sorted().toList(), steps, "the steps of " + tokens.element().id());
        });
        return "%d steps, %d handed out again, %d arrived after their result was acknowledged".formatted(steps(),
                handedOut.values().stream().mapToInt(Queue::size).sum() - steps(), arrivedLate.get());
    }

    @Override
    public void close() {
        closed = true;
        stalls.values().forEach(stall -> stall.complete(null));
        connections.values().forEach(RawHub::close);
        threads.close();
    }

    private void serve(String node, RawHub hub) {
        RawHub.Worker worker = hub.work();
        while (!closed && !worker.ended.isDone()) {
            worker.poll(POLL).ifPresent(item -> {
                if (item.hasTask()) {
                    handedOut.computeIfAbsent(item.getTask().getExecution().getExecutionId().getValue(),
                            first -> new ConcurrentLinkedQueue<>()).add(WorkToken.parse(item.getToken()).orElseThrow());
                    arrivedLate.addAndGet(acknowledged.contains(keyOf(item)) ? 1 : 0);
                }
                Thread.ofVirtual().start(() -> answer(node, hub, item));
            });
        }
    }

    private void answer(String node, RawHub hub, WorkItem item) {
        Optional.ofNullable(stalls.get(node)).ifPresent(CompletableFuture::join);
        try {
            if (item.hasTask()) {
                hub.complete(item, item.getTask().getInput().getValue() + item.getTask().getTaskId() + ",");
                acknowledged.add(keyOf(item));
            } else {
                hub.answer(item, next(item.getEpisode()));
            }
        } catch (StatusRuntimeException lost) {
            hub.close();
        } catch (RuntimeException e) {
            failures.add(e);
        }
    }

    private static String keyOf(WorkItem task) {
        return task.getTask().getExecution().getExecutionId().getValue() + "/" + task.getTask().getTaskId();
    }

    private static Action next(EpisodeRequest episode) {
        String plan = "";
        String text = "";
        int step = 0;
        for (Event event : Stream.concat(episode.getPastList().stream(), episode.getFreshList().stream()).toList()) {
            if (event.hasStarted()) {
                plan = PLANS.get(event.getStarted().getName());
                text = event.getStarted().getInput().getValue();
            } else if (event.hasTaskCompleted() || event.hasChildCompleted() || event.hasTimerFired()) {
                if (Events.stepOf(event) != step++) {
                    throw new IllegalStateException("an outcome is repeated or missing in " + episode);
                }
                text = event.hasTimerFired() ? text
                        : (event.hasTaskCompleted() ? event.getTaskCompleted() : event.getChildCompleted()).getResult()
                        .getValue();
            }
        }
        if (step == plan.length()) {
            return RawHub.end(text);
        }
        return switch (plan.charAt(step)) {
            case 's' -> RawHub.task(step, "append", text);
            case 'c' -> Action.newBuilder().setId(step).setChild(
                    Child.newBuilder().setId(episode.getId() + "/" + step).setName(CHILD).setInput(Events.text(text))).build();
            default -> Action.newBuilder().setId(step).setTimer(Timer.newBuilder()
                    .setFireAt(Events.timestamp(Events.millis(episode.getFresh(0).getTime()) + TIMER_MILLIS))).build();
        };
    }
}
