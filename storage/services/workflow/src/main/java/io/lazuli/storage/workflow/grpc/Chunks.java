package io.lazuli.storage.workflow.grpc;

import io.lazuli.storage.workflow.Events;
import io.lazuli.storage.workflow.WorkflowLimits;
import io.lazuli.storage.workflow.client.Answers;
import io.lazuli.storage.workflow.proto.Action;
import io.lazuli.storage.workflow.proto.EpisodeAnswer;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/** Joins the answers that a worker sends in chunks on one connection. A chunk may come twice. */
final class Chunks {

    /** Beyond them the oldest is forgotten, and its episode is offered again. */
    private static final int MAX_ANSWERS = 8;

    /** What a chunk has led to. */
    sealed interface Result {}

    record Whole(EpisodeAnswer answer) implements Result {}

    enum Open implements Result { WAITING, INCOMPLETE }

    private static final class Joined {
        /** The first chunk alone says how many events were processed. */
        EpisodeAnswer.Builder answer;
        int chunks;
        long bytes;
    }

    private final SequencedMap<String, Joined> byToken = new LinkedHashMap<>();

    Result add(EpisodeAnswer chunk) {
        int index = chunk.getChunk().getValue();
        if (!chunk.getPartial() && index == 0) {
            return new Whole(chunk);
        }
        Joined joined = byToken.computeIfAbsent(chunk.getToken(), first -> new Joined());
        if (index > joined.chunks || index < 0) {
            forget(chunk.getToken());
            return Open.INCOMPLETE;
        }
        if (index == joined.chunks) {
            append(joined, chunk);
        }
        if (chunk.getPartial()) {
            if (byToken.size() > MAX_ANSWERS) {
                byToken.pollFirstEntry();
            }
            return Open.WAITING;
        }
        forget(chunk.getToken());
        return new Whole(joined.bytes <= WorkflowLimits.MAX_ANSWER_BYTES ? joined.answer.clearPartial().clearChunk().build()
                : Answers.failing(chunk, Events.LIMIT_EXCEEDED,
                        "all that one episode schedules has at most " + WorkflowLimits.MAX_ANSWER_BYTES + " bytes, not "
                        + joined.bytes));
    }

    void forget(String token) {
        byToken.remove(token);
    }

    private static void append(Joined joined, EpisodeAnswer chunk) {
        if (joined.chunks++ == 0) {
            joined.answer = chunk.toBuilder().clearActions();
        }
        joined.bytes += chunk.getActionsList().stream().mapToLong(Action::getSerializedSize).sum();
        if (joined.bytes <= WorkflowLimits.MAX_ANSWER_BYTES) {
            joined.answer.addAllActions(chunk.getActionsList());
        } else {
            joined.answer.clearActions();
        }
    }
}
