package io.lazuli.entity;

import io.lazuli.support.entity.Call;

/** The work of a shard that serves. Used by the thread of its {@link ShardActor} alone. */
sealed interface Shard permits EntityShard, ActorShard {

    /** Grows from one start to the next; 0 if nothing is stored. */
    long epoch();

    void call(Call call);

    /** About once a second. */
    void tick();

    /** No more calls come. Those at hand are finished. */
    void drain();

    boolean isDrained();

    /** The last call. It ends every open one. */
    void close(String why);

    /** @param key empty for the busiest keys */
    EntityOperations.Listing describe(String key, String node);
}
