package io.lazuli.host.code;

import io.lazuli.host.link.WorkflowMessage;
import io.lazuli.support.link.Endpoint;
import io.lazuli.support.link.Reply;
import io.lazuli.support.link.Request;
import io.lazuli.support.link.RequestException;
import io.lazuli.support.link.WorkflowRequest;
import io.lazuli.support.workflow.Decision;
import io.lazuli.support.workflow.Episode;
import io.lazuli.support.workflow.RunCache;
import io.lazuli.support.workflow.Task;
import io.lazuli.support.workflow.TaskOutcome;
import io.lazuli.support.workflow.WorkflowCode;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadFactory;

/** Runs each episode and step that the node sends on a thread of its own. The hub bounds how many it sends. Any thread. */
final class WorkflowThreads implements Endpoint {

    private static final CompletionStage<Reply> TAKEN = CompletableFuture.completedStage(Reply.Result.HANDLED);

    private final RunCache runs;
    /** The hub does not count a step that it has given up, but that step may be slow to yield to its interrupt. */
    private final Semaphore stepSlots;
    private final System.Logger log;
    private final ThreadFactory threads;
    /** By token, as the next. Both are guarded by this object. */
    private final Map<String, Thread> running = new HashMap<>();
    private final Map<String, Episode> incomplete = new HashMap<>();
    private boolean closed;

    WorkflowThreads(WorkflowCode code, int maxSteps, System.Logger log, ThreadFactory threads) {
        this.runs = new RunCache(code, RunCache.USUAL_MIN_EVENTS);
        this.stepSlots = new Semaphore(maxSteps);
        this.log = log;
        this.threads = threads;
    }

    @Override
    public CompletionStage<Reply> ask(Request request) {
        if (!(request instanceof WorkflowRequest.Work asked
                && WorkflowMessage.of(asked.body()) instanceof WorkflowMessage.Work work)) {
            return RequestException.failed("a workflow role takes only episodes and steps");
        }
        return switch (work) {
            case WorkflowMessage.Replay page ->
                    collect(page).map(whole -> start(page.token(), () -> replay(page, whole))).orElse(TAKEN);
            case WorkflowMessage.RunStep step -> start(step.token(), () -> run(step.task()));
            case WorkflowMessage.Obsolete obsolete -> interrupt(obsolete.token());
        };
    }

    /** Interrupts all work, and returns at once. */
    synchronized void abandonAll() {
        incomplete.clear();
        running.values().forEach(Thread::interrupt);
    }

    /** Takes no more work, interrupts what is left, and waits for its end. */
    void close() throws InterruptedException {
        List<Thread> left;
        synchronized (this) {
            closed = true;
            runs.close();
            left = List.copyOf(running.values());
            abandonAll();
        }
        for (Thread thread : left) {
            thread.join();
        }
    }

    /** The whole episode, with its last page. */
    private synchronized Optional<Episode> collect(WorkflowMessage.Replay replay) {
        Episode page = replay.page();
        Episode all = incomplete.computeIfAbsent(
                replay.token(),
                first -> new Episode(
                        page.workflowId(), page.executionId(), new ArrayList<>(), new ArrayList<>(), page.showsSentSignals()));
        all.past().addAll(page.past());
        all.fresh().addAll(page.fresh());
        return replay.last() ? Optional.of(incomplete.remove(replay.token())) : Optional.empty();
    }

    private synchronized CompletionStage<Reply> start(String token, Callable<WorkflowMessage> work) {
        if (closed) {
            return CompletableFuture.completedStage(new WorkflowMessage.Abandoned().toReply());
        }
        CompletableFuture<Reply> reply = new CompletableFuture<>();
        Thread thread = threads.newThread(() -> {
            Reply answer = answer(work);
            ended(token);
            reply.complete(answer);
        });
        running.put(token, thread);
        thread.start();
        return reply;
    }

    private Reply answer(Callable<WorkflowMessage> work) {
        try {
            return work.call().toReply();
        } catch (InterruptedException givenUp) {
            return new WorkflowMessage.Abandoned().toReply();
        } catch (Throwable e) {
            log.log(Level.ERROR, "work of a workflow is given back to its hub", e);
            return new WorkflowMessage.Abandoned().toReply();
        }
    }

    private synchronized void ended(String token) {
        running.remove(token);
    }

    private synchronized CompletionStage<Reply> interrupt(String token) {
        Optional.ofNullable(running.get(token)).ifPresent(Thread::interrupt);
        return TAKEN;
    }

    private WorkflowMessage replay(WorkflowMessage.Replay request, Episode episode) throws InterruptedException {
        Optional<RunCache.Decided> decided = runs.decide(request.token(), request.continues(), episode);
        if (decided.isEmpty()) {
            return new WorkflowMessage.Uncached();
        }
        Decision decision = decided.get().decision();
        if (decision instanceof Decision.Hold hold) {
            log.log(Level.WARNING, "workflow " + episode.workflowId() + " is held: " + hold.reason());
        }
        return new WorkflowMessage.Decided(decision, decided.get().cached());
    }

    private WorkflowMessage run(Task task) throws InterruptedException {
        stepSlots.acquire();
        try {
            TaskOutcome outcome = runs.run(task);
            return outcome instanceof TaskOutcome.Abandoned ? new WorkflowMessage.Abandoned() : new WorkflowMessage.Ran(outcome);
        } finally {
            stepSlots.release();
        }
    }
}
