package io.lazuli.storage.workflow.hub;

import io.lazuli.storage.workflow.Events;
import io.lazuli.storage.workflow.proto.EpisodeRequest;
import io.lazuli.storage.workflow.proto.Event;
import io.lazuli.storage.workflow.proto.Head;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The events of a small execution, so that its episodes need no read and wait for no commit. Of a larger one it has only a small
 * inbox, which is enough for a role that has cached the run.
 */
final class CachedHistory {

    private static final int MAX_BYTES = 16 << 10;

    /** One for each place of the head's inbox. */
    final List<Event> inbox = new ArrayList<>();
    /** As workers see it. Null if it is too large. */
    private List<Event> past = new ArrayList<>();

    static CachedHistory withoutPast() {
        CachedHistory cached = new CachedHistory();
        cached.past = null;
        return cached;
    }

    /**
     * Empty if the episode needs the past, and that is not here.
     *
     * @param continues as in the request
     */
    Optional<EpisodeRequest> request(Head head, Lease lease, String continues) {
        if (past == null && continues.isEmpty()) {
            return Optional.empty();
        }
        boolean showsSent = lease.worker.profile.takesSentSignals();
        EpisodeRequest.Builder request = EpisodeRequest.newBuilder().setId(head.getId())
                .setExecutionId(Events.text(head.getExecutionId())).setContinues(continues).setShowsSentSignals(showsSent)
                .addFresh(Events.episodeStarted(lease.startedMillis)).addAllFresh(inbox.subList(0, lease.taken));
        if (continues.isEmpty()) {
            past.stream().filter(event -> showsSent || !event.hasSignalSent()).forEach(request::addPast);
        }
        return Optional.of(request.build());
    }

    void record(long startedMillis, int taken, List<Event> actions) {
        addToPast(List.of(Events.episodeStarted(startedMillis)));
        addToPast(inbox.subList(0, taken));
        addToPast(actions);
        inbox.subList(0, taken).clear();
    }

    void addToPast(List<Event> events) {
        if (past != null) {
            past.addAll(events);
        }
    }

    /** Forgets a past that has grown too large. False if even the inbox is. */
    boolean trimTo(Head head) {
        if (Transition.bytesOf(head) > MAX_BYTES) {
            past = null;
        }
        return past != null || Inbox.bytes(head) <= MAX_BYTES;
    }
}
