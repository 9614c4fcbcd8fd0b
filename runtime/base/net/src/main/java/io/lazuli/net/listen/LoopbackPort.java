package io.lazuli.net.listen;

import io.lazuli.kernel.files.UncheckedIo;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;

/**
 * A port on loopback that the system has chosen. Where TLS is required, the roles and the console of a node speak plain HTTP to
 * it. Its number is known before its listener starts, and is held until then.
 */
public final class LoopbackPort implements AutoCloseable {

    public static final String HOST = "127.0.0.1";

    private final Socket reservation = new Socket();
    private final int number;

    LoopbackPort() {
        try {
            reservation.setReuseAddress(true);
            reservation.bind(new InetSocketAddress(HOST, 0));
        } catch (IOException e) {
            throw new UncheckedIOException("no port on loopback is free", e);
        }
        number = reservation.getLocalPort();
    }

    public int number() {
        return number;
    }

    /** To be called just before the listener binds the port. Returns its number. */
    public int release() {
        close();
        return number;
    }

    @Override
    public void close() {
        UncheckedIo.run(reservation::close);
    }
}
