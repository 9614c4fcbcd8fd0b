package io.lazuli.storage.workflow.hub;

import io.lazuli.storage.workflow.Events;
import io.lazuli.storage.workflow.proto.EpisodeRequest;
import io.lazuli.storage.workflow.proto.Event;
import io.lazuli.storage.workflow.proto.Head;
import java.util.ArrayList;
import java.util.List;

/** The events of a small execution, so that its episodes need no read and wait for no commit. */
final class CachedHistory {

    static final int MAX_BYTES = 16 << 10;

    /** As workers see it. */
    final List<Event> past = new ArrayList<>();
    /** One for each place of the head's inbox. */
    final List<Event> inbox = new ArrayList<>();

    EpisodeRequest request(Head head, Lease lease) {
        return EpisodeRequest.newBuilder().setId(head.getId()).setExecutionId(Events.text(head.getExecutionId())).addAllPast(past)
                .addFresh(Events.episodeStarted(lease.startedMillis)).addAllFresh(inbox.subList(0, lease.taken)).build();
    }

    void record(long startedMillis, int taken, List<Event> actions) {
        past.add(Events.episodeStarted(startedMillis));
        past.addAll(inbox.subList(0, taken));
        inbox.subList(0, taken).clear();
        actions.stream().filter(Events::isForWorkers).forEach(past::add);
    }
}
