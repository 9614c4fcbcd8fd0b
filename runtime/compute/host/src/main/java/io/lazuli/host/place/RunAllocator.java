package io.lazuli.host.place;

import io.lazuli.host.WorkDirectories;
import io.lazuli.host.code.CodePlace;
import io.lazuli.host.code.Grant;
import io.lazuli.host.link.LinkServer;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.ports.PortPool;
import io.lazuli.kernel.ports.PortSettings;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.instance.RoleNetwork;
import java.net.DatagramSocket;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/** Allocates a working directory and a link for each run on a node, and a port for a web instance. No method blocks. */
public final class RunAllocator {

    private static final int NO_PORT = 0;

    private final RoleNetwork network;
    private final FormatLevel level;
    private final LinkServer links;
    private final Executor blocking;
    private final PortPool ports;
    private final WorkDirectories directories;
    private final Map<Integer, DatagramSocket> reservations = new ConcurrentHashMap<>();

    /** @param directory of this node alone; what no run uses there is removed */
    public RunAllocator(PortSettings settings, RoleNetwork network, FormatLevel level, LinkServer links, Path directory,
            Executor blocking) {
        this.level = level;
        this.links = links;
        this.network = network;
        this.blocking = blocking;
        this.ports = new PortPool(settings, new Random(),
                CompletableFuture.delayedExecutor(settings.reuseAfterMillis(), TimeUnit.MILLISECONDS, Runnable::run));
        this.directories = new WorkDirectories(directory);
        blocking.execute(directories::sweep);
    }

    /** Fails with a message for people. */
    public CompletionStage<CodePlace> take(InstanceSpec spec) {
        return take(spec, Grant.NONE);
    }

    /** @param grant with the account that has the deployment's hub */
    public CompletionStage<CodePlace> take(InstanceSpec spec, Grant grant) {
        return CompletableFuture.supplyAsync(() -> {
            int port = spec.listens() ? reservePort(spec.options().network().ports().values()) : NO_PORT;
            RoleNetwork seen = grant.network().map(own -> network.inside(own.networks().gateway())).orElse(network);
            return new CodePlace(seen.bindHost(), port, directories.reserve(spec.key()),
                    seen.rolesOf(spec, level, grant.identity().roleSecret()), links.admit(spec),
                    network.workflows().apply(spec, grant.storage()));
        }, blocking);
    }

    /** The JVM of the run has ended by itself. It must come before {@link #release}. */
    public void reportCrash(CodePlace place) {
        links.reportCrash(place.link().token());
    }

    /** @param taken what {@link #take} returned, complete or not; once */
    public void release(CompletionStage<CodePlace> taken) {
        taken.thenAcceptAsync(place -> {
            links.revoke(place.link().token());
            if (place.port() != NO_PORT) {
                ports.release(reservations.remove(place.port()));
            }
            directories.release(place.workDirectory());
        }, blocking);
    }

    private int reservePort(Collection<Integer> declared) {
        DatagramSocket reservation = ports.reserve();
        if (declared.contains(reservation.getLocalPort())) {
            try (reservation) {
                return reservePort(declared);
            }
        }
        reservations.put(reservation.getLocalPort(), reservation);
        return reservation.getLocalPort();
    }
}
