package io.lazuli.database.agent;

import io.lazuli.database.board.AgentRequest;
import io.lazuli.database.copy.CopyReconciler;
import io.lazuli.database.model.CancelledWaits;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;

/** The edges that wait until a standby has what a primary has written so far. Any thread adds, and the copy's thread answers. */
final class ReplicationWaits {

    private static final int MAX_WAITS = 4_096;
    private static final long TIMEOUT_MILLIS = 30_000;

    /** @param whenReplicated runs before the answer, if that is yes */
    private record Request(AgentRequest.AwaitReplicated message, Runnable whenReplicated) {}

    /** @param lsn empty until a step that began after the request has read it */
    private record Wait(Request request, OptionalLong lsn, long deadlineMillis) {}

    private final Runnable wakeUp;
    private final Semaphore logChecks = new Semaphore(MAX_WAITS);
    private final BlockingQueue<Request> arrived = new LinkedBlockingQueue<>(MAX_WAITS);
    private final List<Wait> waits = new ArrayList<>();

    /** @param wakeUp makes the copy's thread take a step */
    ReplicationWaits(Runnable wakeUp) {
        this.wakeUp = wakeUp;
    }

    /** A backend that was only slow is the usual case. Its answer needs neither a standby nor the copy's thread. */
    void add(AgentRequest.AwaitReplicated message, Optional<CancelledWaits> ofServer, BooleanSupplier leads) {
        if (message.backendPid() == 0 || ofServer.isEmpty() || !logChecks.tryAcquire()) {
            enqueue(message, ofServer);
            return;
        }
        Thread.startVirtualThread(() -> {
            try {
                if (ofServer.get().mayInclude(message.backendPid()) || !leads.getAsBoolean()) {
                    enqueue(message, ofServer);
                } else {
                    message.replyTo().tell(new AgentRequest.Answer(true));
                }
            } finally {
                logChecks.release();
            }
        });
    }

    private void enqueue(AgentRequest.AwaitReplicated message, Optional<CancelledWaits> ofServer) {
        long seen = ofServer.map(CancelledWaits::count).orElse(0L);
        if (arrived.offer(new Request(message, () -> ofServer.ifPresent(cancelled -> cancelled.forgetUpTo(seen))))) {
            wakeUp.run();
        } else {
            message.replyTo().tell(new AgentRequest.Answer(false));
        }
    }

    boolean isEmpty() {
        return waits.isEmpty();
    }

    void beforeStep(long nowMillis) {
        while (!arrived.isEmpty() && waits.size() < MAX_WAITS) {
            waits.add(new Wait(arrived.remove(), OptionalLong.empty(), nowMillis + TIMEOUT_MILLIS));
        }
    }

    void afterStep(CopyReconciler reconciler, long nowMillis) {
        waits.replaceAll(
                wait -> wait.lsn().isPresent() ? wait : new Wait(wait.request(), reconciler.flushedLsn(), wait.deadlineMillis()));
        waits.removeIf(wait -> {
            boolean leads = reconciler.leads(wait.request().message().epoch());
            boolean replicated = leads && wait.lsn().stream().anyMatch(reconciler::hasReplicated);
            boolean over = replicated || !leads || nowMillis >= wait.deadlineMillis();
            if (replicated) {
                wait.request().whenReplicated().run();
            }
            if (over) {
                wait.request().message().replyTo().tell(new AgentRequest.Answer(replicated));
            }
            return over;
        });
    }
}
