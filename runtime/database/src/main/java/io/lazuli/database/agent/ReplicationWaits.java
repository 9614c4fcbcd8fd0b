package io.lazuli.database.agent;

import io.lazuli.database.board.AgentRequest;
import io.lazuli.database.copy.CopyKeeper;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/** The edges that wait until a standby has what a primary has written so far. Any thread adds, and the copy's thread answers. */
final class ReplicationWaits {

    private static final int MAX_WAITS = 4_096;
    private static final long TIMEOUT_MILLIS = 30_000;

    /** @param lsn empty until a step that began after the request has read it */
    private record Wait(AgentRequest.AwaitReplicated request, OptionalLong lsn, long deadlineMillis) {}

    private final BlockingQueue<AgentRequest.AwaitReplicated> arrived = new LinkedBlockingQueue<>(MAX_WAITS);
    private final List<Wait> waits = new ArrayList<>();

    void add(AgentRequest.AwaitReplicated request) {
        if (!arrived.offer(request)) {
            request.replyTo().tell(new AgentRequest.Answer(false));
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

    void afterStep(CopyKeeper keeper, long nowMillis) {
        waits.replaceAll(
                wait -> wait.lsn().isPresent() ? wait : new Wait(wait.request(), keeper.flushedLsn(), wait.deadlineMillis()));
        waits.removeIf(wait -> {
            boolean leads = keeper.leads(wait.request().epoch());
            boolean replicated = leads && wait.lsn().stream().anyMatch(keeper::hasReplicated);
            boolean over = replicated || !leads || nowMillis >= wait.deadlineMillis();
            if (over) {
                wait.request().replyTo().tell(new AgentRequest.Answer(replicated));
            }
            return over;
        });
    }
}
