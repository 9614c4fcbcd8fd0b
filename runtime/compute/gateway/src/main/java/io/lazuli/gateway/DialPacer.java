package io.lazuli.gateway;

import io.lazuli.gateway.tcp.DialQueue;
import io.netty.channel.Channel;
import io.netty.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * Spreads the HTTP/1 connections that the streams of one HTTP/2 client open. A page can ask for a hundred files at once, and
 * simple servers have a listen backlog of five. The client's limit of streams bounds the queue. For one event loop.
 */
final class DialPacer {

    /** A server that has not answered after this time has most likely accepted the connection. */
    static final long TURN_MILLIS = 20;

    /** Only its order is used, and neither its times nor its count of failures. */
    private final DialQueue<Channel> dials = new DialQueue<>();

    /** Runs {@code dial} now, or when an earlier turn of this client has ended. */
    Turn enter(Channel client, Runnable dial) {
        Turn turn = new Turn(client, dial);
        dials.enter(client, turn, 0);
        return turn;
    }

    final class Turn implements Runnable {

        private final Channel client;
        private final Runnable dial;
        private Future<?> timeout;

        private Turn(Channel client, Runnable dial) {
            this.client = client;
            this.dial = dial;
        }

        @Override
        public void run() {
            timeout = client.eventLoop().schedule(this::end, TURN_MILLIS, TimeUnit.MILLISECONDS);
            if (client.isActive()) {
                dial.run();
            }
        }

        /** For an attempt that has ended, or is given up before its turn. It may be called again. */
        void end() {
            if (timeout != null) {
                timeout.cancel(false);
            }
            dials.leave(client, this, DialQueue.End.GIVEN_UP);
        }
    }
}
