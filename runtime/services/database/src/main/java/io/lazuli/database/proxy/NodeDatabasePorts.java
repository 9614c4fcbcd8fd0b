package io.lazuli.database.proxy;

import io.lazuli.database.model.Topology;
import io.lazuli.kernel.MemberFacts;
import io.lazuli.kernel.ports.PortTable;
import io.lazuli.service.Descriptor;
import io.lazuli.service.Service;
import io.lazuli.service.ServiceContext;
import io.lazuli.service.StopStage;
import org.apache.pekko.actor.typed.ActorRef;

/** The address of all SQL databases on an edge node. It has no port and no thread until there is a database. */
public final class NodeDatabasePorts implements Service {

    @Override
    public Descriptor describe() {
        return Descriptor.named("database-ports").onlyOn(MemberFacts.EDGE).at(Descriptor.Stage.FRONT)
                .listeningOn(PortTable.DATABASE, PortTable.DATABASE_READ);
    }

    @Override
    public void start(ServiceContext node) {
        Topology topology = node.require(Topology.class);
        Cancels cancels = new Cancels(key -> DatabaseEdge.cancelAtAll(node.system(), key));
        EdgePorts ports = node.own(new EdgePorts(node, cancels));
        ActorRef<DatabaseEdge.Command> edge =
                node.spawn(DatabaseEdge.create(topology, ports, cancels, node.blocking()), "database-edge");
        Runnable tell = () -> edge.tell(new DatabaseEdge.RoutesChanged());
        topology.onChange(tell);
        tell.run();
        node.metrics("database-ports", ports::addTo);
        node.onStop(StopStage.UNBIND, ports::stop);
    }
}
