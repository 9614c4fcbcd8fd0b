package io.lazuli.storage.workflow.hub;

import io.lazuli.storage.workflow.WorkflowLimits;
import io.lazuli.storage.workflow.proto.OpenEpisode;
import io.lazuli.storage.workflow.proto.OpenTask;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;

/** The open work that the same workers can take, in line. So work that nobody serves holds up no other. */
final class Lane {

    /**
     * @param largeMib the size of items beyond the default of gRPC; otherwise 0
     * @param suspect whether the activities have seen so many crashes that each is tried alone
     * @param entities whether the episodes are batches of entities
     */
    record Key(boolean episodes, String name, String version, int largeMib, List<String> heldBy, boolean suspect,
            boolean entities) {

        /** A row does not tell how large it is. The first delivery finds that out. */
        static Key of(OpenEpisode episode) {
            int largeMib = episode.getLarge() ? Math.max(episode.getLargeMib(), WorkflowLimits.DEFAULT_ITEM_MIB + 1) : 0;
            return new Key(true, episode.getName(), episode.getVersion(), largeMib, List.copyOf(episode.getHeldByList()), false,
                    episode.getEntity());
        }

        static Key of(OpenTask task) {
            return new Key(false, task.getName(), task.getVersion(), 0, List.of(), Crashes.isSuspect(task.getCrashes()), false);
        }

        boolean large() {
            return largeMib > 0;
        }
    }

    final Key key;
    final SequencedSet<Work> waiting = new LinkedHashSet<>();
    final List<Worker> workers = new ArrayList<>();
    /** With what is out or delayed. */
    int open;
    /** Of a lane of suspects: the worker whose process takes nothing else while one of them waits. It may be null. */
    Worker isolated;

    Lane(Key key) {
        this.key = key;
    }

    /** The least busy worker that has room, or null. One that has given the work back comes last. */
    Worker freeWorker(Work work) {
        if (key.suspect) {
            return idleIsolatedWorker();
        }
        // A worker without filters may lack the entity.
        boolean onlyNaming = key.entities && workers.stream().anyMatch(Worker::hasFilters);
        Worker best = null;
        for (Worker worker : workers) {
            if ((!onlyNaming || worker.hasFilters()) && worker.hasRoomFor(work)
                    && (best == null || worker.loadFor(work) < best.loadFor(work))) {
                best = worker;
            }
        }
        return best;
    }

    HubReply.LaneView view() {
        return new HubReply.LaneView(key.episodes, key.name, key.version, key.large(), !key.heldBy.isEmpty(), !workers.isEmpty(),
                open, waiting.isEmpty() ? 0 : waiting.getFirst().sinceMillis, key.entities);
    }

    /** One process at a time is emptied, so the others go on with the rest of the work. */
    private Worker idleIsolatedWorker() {
        if (isolated == null || isolated.process.isolatedBy != this || !isolated.takesWork() || !workers.contains(isolated)) {
            // The former choice must not count as isolated in this search.
            isolated = null;
            isolated = workers.stream().filter(worker -> worker.takesWork() && !worker.process.isIsolated())
                    .min(Comparator.comparingInt(worker -> worker.process.leases())).orElse(null);
            if (isolated == null) {
                return null;
            }
            isolated.process.isolatedBy = this;
        }
        return isolated.process.leases() == 0 ? isolated : null;
    }
}
