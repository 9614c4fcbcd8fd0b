package io.lazuli.network.names;

import java.net.InetAddress;
import java.util.Collection;

/** What a sandbox is told of a name. */
public sealed interface Resolution {

    record Found(Collection<InetAddress> addresses) implements Resolution {}

    enum Other implements Resolution {
        UNKNOWN,
        FAILED,
        /** The machine's name servers are asked. */
        FORWARDED
    }
}
