package io.lazuli.shell.session;

import io.lazuli.api.Duplex;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorRef;

/** A {@link ShellRelay} as the server of the management API sees it. Any thread. */
final class RelayDuplex implements Duplex {

    private final ActorRef<ShellRelay.Command> relay;
    private CompletableFuture<Optional<byte[]>> reading = new CompletableFuture<>();
    private CompletableFuture<Void> writing = new CompletableFuture<>();
    private boolean cut;

    RelayDuplex(ActorRef<ShellRelay.Command> relay) {
        this.relay = relay;
    }

    @Override
    public synchronized CompletionStage<Optional<byte[]>> read() {
        reading = new CompletableFuture<>();
        tell(new ShellRelay.Read(reading));
        return reading;
    }

    @Override
    public synchronized CompletionStage<Void> write(byte[] bytes) {
        writing = new CompletableFuture<>();
        tell(new ShellRelay.Write(bytes, writing));
        return writing;
    }

    /** A client that sends no more cannot acknowledge output. */
    @Override
    public void shutdownOutput() {
        close();
    }

    @Override
    public synchronized void close() {
        tell(ShellRelay.Event.CLIENT_CLOSED);
        cut();
    }

    /** Fails all reads and writes from now on. */
    synchronized void cut() {
        cut = true;
        IOException failure = new IOException("the shell has ended");
        reading.completeExceptionally(failure);
        writing.completeExceptionally(failure);
    }

    private void tell(ShellRelay.Command command) {
        if (cut) {
            cut();
        } else {
            relay.tell(command);
        }
    }
}
