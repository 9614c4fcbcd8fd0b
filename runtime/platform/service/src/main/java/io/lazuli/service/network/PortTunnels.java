package io.lazuli.service.network;

import io.lazuli.api.Duplex;
import java.net.InetAddress;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletionStage;

/**
 * Opens byte streams to private ports, which count as private connections of the port's project. Every edge node has one.
 * Any thread may call it, and nothing blocks. Stages may complete on an event loop of the gateway.
 */
public interface PortTunnels {

    /**
     * A private port of the running version.
     *
     * @param project the tunnel reaches no role or instance of another one
     * @param index of the one instance that is meant
     * @param port a number or a declared name. Port 80 of a web role is its HTTP, with the gateway's rules
     */
    record Target(String project, String deployment, String role, OptionalInt index, String port) {}

    /** One connection. */
    interface Tunnel extends Duplex {}

    /** Returns why there is no such port, for people; empty if there is one. It wakes no role. */
    Optional<String> problem(Target target);

    /** The port's number, or 0 if it has a {@link #problem}. */
    int numberOf(Target target);

    /**
     * Completes when an instance has accepted, or at once for HTTP. Meanwhile a role at zero is woken, for at most
     * {@code lazuli.gateway.hold.timeout}. It fails with an {@link java.io.IOException} whose message is for people.
     *
     * @param client the operator's address, for the headers of HTTP
     */
    CompletionStage<Tunnel> open(Target target, InetAddress client);
}
