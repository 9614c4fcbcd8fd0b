package io.lazuli.storage.workflow.hub;

import io.lazuli.storage.workflow.Events;
import io.lazuli.storage.workflow.rows.HubRows;

/**
 * Finds the step that crashes its role host. A crash hits all steps of that JVM, so at first it only makes them suspects. A
 * suspect runs alone, and only crashes there fail it.
 */
final class Crashes {

    private static final String FAILURE_TYPE = "InstanceCrashed";
    private static final int UNTIL_SUSPECT = 2;
    private static final int MAX_ALONE = 3;

    private Crashes() {}

    static boolean isSuspect(int crashes) {
        return crashes >= UNTIL_SUSPECT;
    }

    /** It ends the lease, so a repeated report does not count. */
    static HubReply apply(Transition change, String token) {
        Lease lease = change.hub.backlog.leaseOf(token);
        if (lease == null || lease.work.isEpisode() || (isSuspect(lease.work.crashes) && !lease.alone)) {
            return HubReply.UNCHANGED;
        }
        Work task = lease.work;
        if (++task.crashes >= UNTIL_SUSPECT + MAX_ALONE) {
            return Outcomes.apply(change, Events.taskFailed(task.key.taskId(), Events.failure(FAILURE_TYPE,
                    "its instance has crashed " + MAX_ALONE + " times while it ran nothing else; the role's log tells why")));
        }
        change.hub.batch.put(HubRows.task(change.id, task.key.taskId()), task.row().toByteArray());
        change.hub.backlog.releaseAfterCrash(lease);
        return HubReply.CHANGED;
    }
}
