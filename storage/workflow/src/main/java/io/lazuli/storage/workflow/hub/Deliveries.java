package io.lazuli.storage.workflow.hub;

import io.lazuli.storage.workflow.proto.Delivery;
import io.lazuli.storage.workflow.proto.EpisodeInRows;
import io.lazuli.storage.workflow.proto.Head;
import io.lazuli.storage.workflow.proto.OpenTask;
import io.lazuli.storage.workflow.proto.WorkItem;

/** Makes what a session is sent: the item itself if the hub has it, and otherwise its place in the rows. */
final class Deliveries {

    private Deliveries() {}

    static Delivery ofTask(Lease lease) {
        Work work = lease.work;
        Delivery.Builder delivery = Delivery.newBuilder().setToken(lease.token)
                .setTask(OpenTask.newBuilder().setExecution(work.execution).setEpisodeRow(work.episodeRow));
        if (work.request != null) {
            delivery.setItem(WorkItem.newBuilder().setToken(lease.token).setTask(work.request));
            work.request = null;
        }
        return delivery.build();
    }

    /** It also fixes in the lease what the episode takes, and its time. */
    static Delivery ofEpisode(Lease lease, Workflow workflow, long nowMillis) {
        Head head = workflow.head;
        lease.taken = Inbox.nextEpisode(head, lease.worker.profile.loneSignals());
        lease.startedMillis = Math.max(nowMillis, head.getEpisodeMillis() + 1);
        Delivery.Builder delivery = Delivery.newBuilder().setToken(lease.token);
        if (workflow.cached != null) {
            return delivery.setItem(WorkItem.newBuilder().setToken(lease.token).setEpisode(workflow.cached.request(head, lease)))
                    .build();
        }
        return delivery.setEpisode(EpisodeInRows.newBuilder().setStartedMillis(lease.startedMillis)
                .setHead(head.toBuilder().clearInbox().addAllInbox(head.getInboxList().subList(0, lease.taken)))).build();
    }
}
