package io.lazuli.net.client;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.function.Predicate;

/** Tells what the sandboxes of this node may reach, so that the node fetches no more than that for them. It does not block. */
public interface SandboxEgress {

    /** Of a node without sandboxes. */
    SandboxEgress NONE = sandbox -> Optional.empty();

    /** Takes the address that ports see. It is empty if there is no such sandbox, or if that may not even look up a name. */
    Optional<Predicate<InetSocketAddress>> of(InetAddress sandbox);
}
