package io.lazuli.storage.workflow.hub;

import io.lazuli.storage.workflow.EntityIds;
import io.lazuli.storage.workflow.WorkToken;
import io.lazuli.storage.workflow.proto.OpenEpisode;
import io.lazuli.storage.workflow.proto.OpenTask;
import io.lazuli.storage.workflow.proto.TaskRequest;

/** One open activity, the next episode of a workflow, or the next batch of an entity. {@link Backlog} changes it. */
final class Work {

    /** @param taskId {@link WorkToken#EPISODE} for the episode or the batch */
    record Key(String id, int taskId) implements Comparable<Key> {

        @Override
        public int compareTo(Key other) {
            int order = id.compareTo(other.id);
            return order != 0 ? order : Integer.compare(taskId, other.taskId);
        }
    }

    final Key key;
    final long sinceMillis;
    /** Of an activity. */
    final long execution;
    final int episodeRow;
    final int bytes;
    /** The item of a small activity, until its first delivery. */
    TaskRequest request;
    Lane lane;
    /** Null unless it is out. */
    Lease lease;
    int deliveries;
    /** Of an activity, as in its row. */
    int crashes;
    /** When the worker of an SDK first got the activity; 0 until then. */
    long startedMillis;
    /** The number of the worker that had it last. */
    long lastWorker;
    /** While it is delayed, the tick at which it joins its lane. */
    long dueTick;

    Work(String id, OpenEpisode episode) {
        this(new Key(id, WorkToken.EPISODE), OpenTask.newBuilder().setSinceMillis(episode.getSinceMillis()).build());
    }

    Work(Key key, OpenTask task) {
        this.key = key;
        this.sinceMillis = task.getSinceMillis();
        this.execution = task.getExecution();
        this.episodeRow = task.getEpisodeRow();
        this.bytes = task.getBytes();
        this.crashes = task.getCrashes();
    }

    boolean isBatch() {
        return EntityIds.isEntity(key.id);
    }

    /** Also true for a batch. Only one delivery of either counts. */
    boolean isEpisode() {
        return key.taskId == WorkToken.EPISODE;
    }

    /** Whether no worker has had it. One that a former writer has left was delayed, and may have been out. */
    boolean isUntouched() {
        return deliveries == 0 && dueTick == 0;
    }

    /** The row of an activity. */
    OpenTask row() {
        return OpenTask.newBuilder().setName(lane.key.name()).setVersion(lane.key.version()).setExecution(execution)
                .setEpisodeRow(episodeRow).setBytes(bytes).setSinceMillis(sinceMillis).setCrashes(crashes).build();
    }
}
