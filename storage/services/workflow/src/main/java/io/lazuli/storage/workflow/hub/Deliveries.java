package io.lazuli.storage.workflow.hub;

import io.lazuli.storage.workflow.proto.Delivery;
import io.lazuli.storage.workflow.proto.EpisodeInRows;
import io.lazuli.storage.workflow.proto.EpisodeRequest;
import io.lazuli.storage.workflow.proto.Head;
import io.lazuli.storage.workflow.proto.OpenTask;
import io.lazuli.storage.workflow.proto.TaskRequest;
import io.lazuli.storage.workflow.proto.WorkItem;
import java.util.Optional;

/** Makes what a session is sent: the item itself if the hub has it, and otherwise its place in the rows. */
final class Deliveries {

    private Deliveries() {}

    /** @param request null if the session is to read it from the rows */
    static Delivery ofTask(Lease lease, TaskRequest request) {
        Work work = lease.work;
        Delivery.Builder delivery = Delivery.newBuilder().setToken(lease.token)
                .setTask(OpenTask.newBuilder().setExecution(work.execution).setEpisodeRow(work.episodeRow));
        if (request != null) {
            delivery.setItem(WorkItem.newBuilder().setToken(lease.token).setTask(request));
        }
        return delivery.build();
    }

    /**
     * It also fixes in the lease what the episode takes, and its time.
     *
     * @param continues the token of the episode whose run the worker has cached; empty if it needs the past
     */
    static Delivery ofEpisode(Lease lease, Workflow workflow, String continues, long nowMillis) {
        Head head = workflow.head;
        lease.taken = lease.worker.profile.isRole() ? Inbox.nextEpisodeOfRole(head)
                : Inbox.nextEpisode(head, lease.worker.profile.loneSignals());
        lease.startedMillis = Math.max(nowMillis, head.getEpisodeMillis() + 1);
        Delivery.Builder delivery = Delivery.newBuilder().setToken(lease.token);
        Optional<EpisodeRequest> cached =
                workflow.cached == null ? Optional.empty() : workflow.cached.request(head, lease, continues);
        if (cached.isPresent()) {
            return delivery.setItem(WorkItem.newBuilder().setToken(lease.token).setEpisode(cached.get())).build();
        }
        return delivery.setEpisode(EpisodeInRows.newBuilder().setStartedMillis(lease.startedMillis).setContinues(continues)
                .setHead(head.toBuilder().clearInbox().addAllInbox(head.getInboxList().subList(0, lease.taken)))).build();
    }
}
