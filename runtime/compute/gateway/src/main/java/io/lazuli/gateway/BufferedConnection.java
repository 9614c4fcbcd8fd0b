package io.lazuli.gateway;

/** A connection or stream of a client that its event loop may cut to free memory. */
interface BufferedConnection {

    long bufferedBytes();

    long silentNanos(long nowNanos);

    void cut();
}
