package io.lazuli.storage.workflow.hub;

import io.lazuli.storage.workflow.proto.OpenEpisode;
import io.lazuli.storage.workflow.proto.OpenTask;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;

/** The open work that the same workers can take, in line. So work that nobody serves holds up no other. */
final class Lane {

    record Key(boolean episodes, String name, String version, boolean large, List<String> heldBy) {

        static Key of(OpenEpisode episode) {
            return new Key(true, episode.getName(), episode.getVersion(), episode.getLarge(),
                    List.copyOf(episode.getHeldByList()));
        }

        static Key of(OpenTask task) {
            return new Key(false, task.getName(), task.getVersion(), false, List.of());
        }
    }

    final Key key;
    final SequencedSet<Work> waiting = new LinkedHashSet<>();
    final List<Worker> workers = new ArrayList<>();
    /** With what is out or delayed. */
    int open;

    Lane(Key key) {
        this.key = key;
    }

    /** The least busy worker that has room, or null. One that has given the work back comes last. */
    Worker freeWorker(Work work) {
        Worker best = null;
        for (Worker worker : workers) {
            if (worker.hasRoomFor(work) && (best == null || worker.loadFor(work) < best.loadFor(work))) {
                best = worker;
            }
        }
        return best;
    }

    HubReply.LaneView view() {
        return new HubReply.LaneView(key.episodes, key.name, key.version, key.large, !key.heldBy.isEmpty(), !workers.isEmpty(),
                open, waiting.isEmpty() ? 0 : waiting.getFirst().sinceMillis);
    }
}
