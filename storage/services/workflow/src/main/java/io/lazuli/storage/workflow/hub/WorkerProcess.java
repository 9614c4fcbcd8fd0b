package io.lazuli.storage.workflow.hub;

import java.util.ArrayList;
import java.util.List;

/** The workers that one crash ends together: the instances of a role on one node. Any other worker has its own. */
final class WorkerProcess {

    final List<Worker> workers = new ArrayList<>(1);
    /** The lane of suspects that has chosen it last. It may be null. */
    Lane isolatedBy;
    /** How many of its leases are of suspects. */
    int suspects;

    int leases() {
        return workers.stream().mapToInt(worker -> worker.leases.size()).sum();
    }

    /** Whether it runs a suspect, or is being emptied for one. */
    boolean isIsolated() {
        return suspects > 0 || (isolatedBy != null && isolatedBy.isolated != null && isolatedBy.isolated.process == this
                && !isolatedBy.waiting.isEmpty());
    }
}
