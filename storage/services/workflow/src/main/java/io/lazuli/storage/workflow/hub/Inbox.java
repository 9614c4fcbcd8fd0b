package io.lazuli.storage.workflow.hub;

import io.lazuli.storage.workflow.Events;
import io.lazuli.storage.workflow.WorkflowLimits;
import io.lazuli.storage.workflow.proto.Event;
import io.lazuli.storage.workflow.proto.Head;
import io.lazuli.storage.workflow.proto.HeadOrBuilder;
import io.lazuli.storage.workflow.proto.OpenEpisode;
import io.lazuli.storage.workflow.proto.Status;

/** Reads the inbox of a head, which has only the sizes of the events. */
final class Inbox {

    /** A loop that continues after each signal carries the others over each time, so an episode takes few. */
    private static final int MAX_EPISODE_EVENTS = 128;
    /** The head has a number for each event that waits, and is written with each. So a role takes more of a burst of outcomes. */
    private static final int MAX_OUTCOMES_OF_ROLE = 2_048;
    /** One more event is taken while there are fewer. */
    private static final int MAX_EPISODE_BYTES = 256 << 10;

    private Inbox() {}

    /** What the head keeps of an event. */
    static int entryOf(Event event) {
        return event.hasSignal() || event.hasStarted() ? Events.bytesOf(event) : -Events.bytesOf(event);
    }

    /** Of the first places. */
    static long bytes(HeadOrBuilder head, int places) {
        long bytes = 0;
        for (int i = 0; i < places; i++) {
            bytes += Math.abs(head.getInbox(i));
        }
        return bytes;
    }

    static long bytes(HeadOrBuilder head) {
        return bytes(head, head.getInboxCount());
    }

    /** In the first places. The others are those of dropped events. */
    static int events(HeadOrBuilder head, int places) {
        int events = 0;
        for (int i = 0; i < places; i++) {
            events += head.getInbox(i) == 0 ? 0 : 1;
        }
        return events;
    }

    /** How many places the next episode takes. */
    static int nextEpisode(HeadOrBuilder head, boolean loneSignals) {
        int places = 0;
        int events = 0;
        long bytes = 0;
        while (places < head.getInboxCount() && events < MAX_EPISODE_EVENTS && bytes < MAX_EPISODE_BYTES) {
            int size = head.getInbox(places);
            boolean alone = loneSignals && size > 0;
            if (alone && events > 0) {
                break;
            }
            places++;
            events += size == 0 ? 0 : 1;
            bytes += Math.abs(size);
            if (alone) {
                break;
            }
        }
        return places;
    }

    /** As {@link #nextEpisode}, for a role. */
    static int nextEpisodeOfRole(HeadOrBuilder head) {
        if (head.getEpisodeDue()) {
            return head.getInboxCount();
        }
        int places = nextEpisode(head, false);
        long bytes = bytes(head, places);
        while (places < Math.min(head.getInboxCount(), MAX_OUTCOMES_OF_ROLE) && head.getInbox(places) <= 0
                && bytes < MAX_EPISODE_BYTES) {
            bytes -= head.getInbox(places++);
        }
        return places;
    }

    /** How many places hold the first events. */
    static int placesOf(HeadOrBuilder head, int events) {
        int places = 0;
        for (int found = 0; found < events && places < head.getInboxCount(); places++) {
            found += head.getInbox(places) == 0 ? 0 : 1;
        }
        return places;
    }

    /** What a worker is needed for. Null if nothing is. */
    static OpenEpisode openEpisode(Head head) {
        if (head == null || head.getAwaitsStart() || head.getStatus() != Status.PENDING && head.getStatus() != Status.RUNNING) {
            return null;
        }
        long bytes = bytes(head, nextEpisode(head, false));
        if (bytes == 0 && !head.getEpisodeDue()) {
            return null;
        }
        int itemMib = (int) Math.ceilDiv(head.getHistoryBytes() + bytes + WorkflowLimits.ITEM_FRAMING_BYTES, 1 << 20);
        boolean large = itemMib > WorkflowLimits.DEFAULT_ITEM_MIB;
        return OpenEpisode.newBuilder().setName(head.getName()).setVersion(head.getVersion().getValue()).setLarge(large)
                .setLargeMib(large ? itemMib : 0).addAllHeldBy(head.getHold().getCodesList()).build();
    }
}
