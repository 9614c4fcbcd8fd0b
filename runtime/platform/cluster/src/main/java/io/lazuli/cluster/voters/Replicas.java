package io.lazuli.cluster.voters;

import com.typesafe.config.Config;
import io.lazuli.cluster.directory.NodeDirectory;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.NodeWarnings;
import io.lazuli.kernel.PeerRoutes;
import io.lazuli.kernel.config.MovedAddresses;
import io.lazuli.kernel.files.DamagedFileException;
import io.lazuli.kernel.files.VoterName;
import io.lazuli.net.tls.NodeTls;
import io.lazuli.service.NodePlace;
import io.lazuli.service.NodeStartException;
import io.lazuli.storage.store.StoreSettings;
import io.lazuli.storage.store.disk.DiskCapacity;
import io.lazuli.storage.store.local.StoreDirectory;
import io.lazuli.storage.store.local.StoreNode;
import io.lazuli.storage.store.raft.RaftHost;
import io.lazuli.storage.store.raft.transport.RaftSettings;
import io.lazuli.storage.store.raft.transport.Starts;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The replicas of a storage node. They are opened before its actor system, because they decide how the node joins. */
public record Replicas(StoreNode store, RaftHost raft, VoterWatch voters) {

    private static final Logger LOG = LoggerFactory.getLogger(Replicas.class);

    /**
     * @param founds whether the node begins a new cloud
     * @param alone whether it knows no other node
     */
    public record Needs(Config config, NodePlace place, NodeDirectory directory, VoterName voter, MovedAddresses moved,
            FormatLevel level, PeerRoutes routes, Optional<NodeTls> tls, NodeWarnings warnings, boolean founds,
            boolean alone) {}

    /**
     * @param owner closes what is opened, the last one first
     * @throws NodeStartException if the port is in use, or the data cannot be opened
     */
    public static Replicas open(Needs needs, int port, Consumer<AutoCloseable> owner) {
        NodeDirectory directory = needs.directory();
        NodePlace place = needs.place();
        try {
            RaftSettings raftSettings = RaftSettings.of(needs.config(), place.cloudName(), place.host(), place.bindHost(), port);
            StoreSettings settings = StoreSettings.of(needs.config());
            DiskCapacity capacity = DiskCapacity.of(directory.store(), settings);
            Starts starts = new StoreDirectory(directory.store()).countStart(capacity, needs.level(), needs.alone());
            RaftHost raft = RaftHost.start(raftSettings, capacity::hasRoomFor, starts, needs.tls());
            owner.accept(raft);
            raft.routeBy(needs.routes());
            StoreNode store = StoreNode.start(
                    settings, directory.id(), needs.voter().name(), directory.store(), needs.founds(), raft::open, capacity,
                    needs.alone());
            owner.accept(store);
            String node = directory.id().value();
            DiskWarnings.follow(capacity, node, needs.warnings());
            DiskWarnings.follow(store.diskHealth(), node, needs.warnings());
            DiskWarnings.follow(store.setAside(), node, needs.warnings());
            DamageWarnings.follow(store.damage(), node, directory.root(), needs.warnings());
            raft.onOutdated(() -> setAside(store, starts));
            return new Replicas(store, raft, new VoterWatch(needs.voter(), needs.moved(), directory, store, raft, starts));
        } catch (DamagedFileException e) {
            throw new NodeStartException(DamageWarnings.refusal(e, directory.root()));
        } catch (IOException e) {
            throw new NodeStartException(
                    "cannot open the store in " + directory.store() + " on port " + port + ": " + e.getMessage());
        }
    }

    /** If that fails, the next peer that is asked says again that it has to be done. */
    private static void setAside(StoreNode store, Starts starts) {
        try {
            store.setAside(starts);
        } catch (IOException e) {
            LOG.warn("an older copy of the store could not be taken out of use; trying again", e);
        }
    }
}
