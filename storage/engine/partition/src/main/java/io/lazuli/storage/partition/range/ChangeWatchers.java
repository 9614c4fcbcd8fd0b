package io.lazuli.storage.partition.range;

import java.util.ArrayDeque;
import java.util.Deque;
import org.apache.pekko.actor.typed.ActorRef;

/** Those who wait for a range's next commit. Each is answered after {@link RangeRequest.AwaitChange#MAX_WAIT} at the latest. */
final class ChangeWatchers {

    /** A front end sends one request for all its clients. */
    private static final int MAX_WATCHERS = 1_024;

    private record Watcher(ActorRef<RangeReply> replyTo, long sinceNanos) {}

    private final Deque<Watcher> watchers = new ArrayDeque<>();

    /** False if there are too many. */
    boolean add(ActorRef<RangeReply> replyTo, long nowNanos) {
        return watchers.size() < MAX_WATCHERS && watchers.add(new Watcher(replyTo, nowNanos));
    }

    void answerAll(RangeReply reply) {
        while (!watchers.isEmpty()) {
            watchers.remove().replyTo.tell(reply);
        }
    }

    void answerOverdue(long nowNanos) {
        while (!watchers.isEmpty() && nowNanos - watchers.peek().sinceNanos >= RangeRequest.AwaitChange.MAX_WAIT.toNanos()) {
            watchers.remove().replyTo.tell(new RangeReply.Done());
        }
    }
}
