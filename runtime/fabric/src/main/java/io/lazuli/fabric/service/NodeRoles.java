package io.lazuli.fabric.service;

import io.lazuli.fabric.api.FabricService;
import io.lazuli.host.HostSettings;
import io.lazuli.host.NodeAgentProtocol;
import io.lazuli.host.RoleNetwork;
import io.lazuli.host.RunListener;
import io.lazuli.host.agent.NodeAgent;
import io.lazuli.host.disk.DiskNeeds;
import io.lazuli.host.exit.NodeExits;
import io.lazuli.host.link.NodeServices;
import io.lazuli.host.packages.PackageSource;
import io.lazuli.kernel.Asking;
import io.lazuli.kernel.DataDisk;
import io.lazuli.kernel.MemberFacts;
import io.lazuli.security.ConfiguredAccounts;
import io.lazuli.service.Descriptor;
import io.lazuli.service.NodePlace;
import io.lazuli.service.NodeStartException;
import io.lazuli.service.Service;
import io.lazuli.service.ServiceContext;
import io.lazuli.service.Steps;
import io.lazuli.service.StopStage;
import io.lazuli.service.usage.Meter;
import io.lazuli.storage.store.StoreSettings;
import io.lazuli.storage.store.disk.StoreRoom;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;

/** Runs the role instances of a compute node. */
public final class NodeRoles implements Service {

    /** For so long web instances go on serving while their successors start on other nodes. */
    private static final Duration HAND_OVER_TIMEOUT = Duration.ofSeconds(30);
    /** Together with the hand-over it fits into {@link StopStage#HAND_OVER}. */
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(9);

    @Override
    public Descriptor describe() {
        return Descriptor.named("roles").onlyOn(MemberFacts.COMPUTE).metering("role", Meter.INSTANCES);
    }

    @Override
    public void start(ServiceContext node) {
        NodePlace place = node.place();
        FabricService fabric = node.require(FabricService.class);
        RoleEndpoints endpoints = node.require(RoleEndpoints.class);
        NodeExits.watch(place.id(), hostDirectory(node).resolve("exits"), fabric::noteExit, node.machineClock());
        ActorRef<NodeAgentProtocol.Command> agent = node.spawn(NodeAgent.create(
                HostSettings.of(node.config()), place.id(), place.facts().faultDomain(), place.directory(),
                node.require(PackageSource.class), endpoints.storageAccess(node.require(ConfiguredAccounts.class).home()),
                new RoleNetwork(place.host(), place.bindHost(), URI.create("http://" + endpoints.gateway())),
                node.require(NodeServices.class), node.require(RunListener.class), disk(node, fabric)), "agent");
        node.provide(LocalAgent.class, new LocalAgent(agent));
        node.onStop(StopStage.HAND_OVER, () -> stop(node.system(), agent));
    }

    static Path hostDirectory(ServiceContext node) {
        return node.place().directory().resolve("host");
    }

    /** The reserve is the store's, also on a node that has no replicas. */
    private static DiskNeeds disk(ServiceContext node, FabricService fabric) {
        Path directory = hostDirectory(node);
        try {
            long reserveBytes = StoreRoom.of(directory, StoreSettings.of(node.config())).reserveBytes();
            return new DiskNeeds(DataDisk.of(directory), reserveBytes, node.warnings(), fabric::noteFilledDisk);
        } catch (IOException e) {
            throw new NodeStartException("cannot use " + directory + ": " + e.getMessage());
        }
    }

    /** A node that the others have removed has nobody to hand over to: its instances run elsewhere already. */
    private static CompletionStage<?> stop(ActorSystem<?> system, ActorRef<NodeAgentProtocol.Command> agent) {
        boolean planned =
                CoordinatedShutdown.get(system).getShutdownReason().equals(Optional.of(CoordinatedShutdown.jvmExitReason()));
        CompletionStage<?> handedOver = planned
                ? Steps.logged(Asking.ask(agent, NodeAgent.HandOver::new, HAND_OVER_TIMEOUT, system))
                : CompletableFuture.completedStage(null);
        return handedOver.thenCompose(done -> Asking.ask(agent, NodeAgent.StopAll::new, STOP_TIMEOUT, system));
    }
}
