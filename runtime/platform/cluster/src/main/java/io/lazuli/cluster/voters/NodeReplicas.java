package io.lazuli.cluster.voters;

import com.typesafe.config.Config;
import io.lazuli.kernel.MemberFacts;
import io.lazuli.kernel.ports.PortTable;
import io.lazuli.service.Descriptor;
import io.lazuli.service.RowKind;
import io.lazuli.service.RowKind.Lifetime;
import io.lazuli.service.Service;
import io.lazuli.service.ServiceContext;
import io.lazuli.service.StopStage;
import io.lazuli.storage.model.PartitionKind;
import io.lazuli.storage.store.StoreSettings;
import io.lazuli.storage.store.local.StoreNode;
import io.lazuli.storage.store.raft.transport.RaftSettings;
import java.util.stream.Stream;

/** The store as a service of a storage node. The node has opened its {@link Replicas} and its chunks before. */
public final class NodeReplicas implements Service {

    private static final String OWN_STATE = "it describes the nodes and groups of one cloud";

    @Override
    public Descriptor describe() {
        return Descriptor.named("replicas").onlyOn(MemberFacts.STORAGE)
                .listeningOn(PortTable.RAFT, PortTable.CHUNK)
                .storing(Stream.of("groups", "group-limit", "formats", "retirements", "digests", "holds", "slots")
                        .map(name -> RowKind.notBackedUp(PartitionKind.MAP, name, Lifetime.CLOUD, OWN_STATE))
                        .toArray(RowKind[]::new));
    }

    @Override
    public void check(Config config) {
        StoreSettings.of(config);
        RaftSettings.of(config);
    }

    @Override
    public void start(ServiceContext node) {
        Replicas replicas = node.require(Replicas.class);
        node.provide(StoreNode.class, replicas.store());
        node.spawnBlocking(replicas.voters().behavior(node.warnings()), "voters");
        node.onStop(StopStage.LEAVE, replicas.store()::prepareLeave);
    }
}
