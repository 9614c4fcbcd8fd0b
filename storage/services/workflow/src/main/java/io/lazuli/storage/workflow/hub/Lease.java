package io.lazuli.storage.workflow.hub;

/** One delivery of work to a worker. It lasts while the worker's session lists its token. */
final class Lease {

    final Work work;
    final Worker worker;
    final String token;
    final long sinceMillis;
    /** Of the item, as far as it counts against the worker's window. */
    long bytes;
    /** When the item was sent; {@link Long#MAX_VALUE} until then. */
    long sentTick = Long.MAX_VALUE;
    /** Of an episode: how many places of the inbox it takes, and its time. That is 0 until the item is made. */
    int taken;
    long startedMillis;
    /** Of a suspect: whether the process of its worker has no other work. That is not known of one that was adopted. */
    boolean alone;
    /** Of an entity. It is null until the item is made. */
    OperationBatch.Taken batch;

    Lease(Work work, Worker worker, String token, long sinceMillis) {
        this.work = work;
        this.worker = worker;
        this.token = token;
        this.sinceMillis = sinceMillis;
    }

    boolean isValid() {
        return work.lease == this;
    }
}
