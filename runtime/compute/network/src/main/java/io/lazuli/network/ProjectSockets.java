package io.lazuli.network;

import io.lazuli.gateway.PrivateGateway.Caller;
import io.lazuli.net.listen.DescriptorBudget;
import io.lazuli.network.rules.AddressPlan;
import java.net.InetAddress;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;

/** Shares by project the sockets that the node opens for sandboxes. Each method returns what releases them. Any thread. */
final class ProjectSockets {

    /** Each takes one of the machine's ephemeral ports until it is answered. */
    static final int MAX_QUERIES_PER_PROJECT = 2_048;

    private final DescriptorBudget descriptors;
    private final Map<String, Semaphore> queriesByProject = new ConcurrentHashMap<>();

    ProjectSockets(DescriptorBudget descriptors) {
        this.descriptors = descriptors;
    }

    /** For a connection to a service. It is empty if that is refused. */
    Optional<Runnable> tryAcquireForConnection(Caller caller, Reach reach) {
        return descriptors.tryAcquire(clientOf(caller, reach), DescriptorBudget.Use.PROXIED, any -> false);
    }

    /** For a query to the machine's name servers. It is empty if that is refused. */
    Optional<Runnable> tryAcquireForQuery(Caller caller, Reach reach) {
        Semaphore queries = queriesByProject.computeIfAbsent(caller.project(), any -> new Semaphore(MAX_QUERIES_PER_PROJECT));
        if (!queries.tryAcquire()) {
            return Optional.empty();
        }
        Optional<Runnable> descriptor =
                descriptors.tryAcquire(clientOf(caller, reach), DescriptorBudget.Use.DIRECT, any -> false);
        if (descriptor.isEmpty()) {
            queries.release();
        }
        return descriptor.map(release -> () -> {
            release.run();
            queries.release();
        });
    }

    /** The budget has a share for each address. So all sandboxes of a project count as one, unless it is the only project. */
    private static InetAddress clientOf(Caller caller, Reach reach) {
        return reach.onlyProject().filter(caller.project()::equals).isPresent() ? caller.address()
                : AddressPlan.ofProject(caller.project());
    }
}
