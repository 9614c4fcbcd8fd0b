package io.lazuli.entity;

import io.lazuli.fabric.api.FabricService;
import io.lazuli.fabric.state.RoleState;
import io.lazuli.host.link.NodeServices;
import io.lazuli.service.Descriptor;
import io.lazuli.service.Service;
import io.lazuli.service.ServiceContext;
import io.lazuli.spec.web.EntityShortcut;

/** Entities and actor roles. What they store is the fabric's, which backs it up and deletes it with its deployment. */
public final class NodeEntities implements Service {

    @Override
    public Descriptor describe() {
        return Descriptor.named("entities");
    }

    @Override
    public void start(ServiceContext node) {
        Entities entities = new Entities(node.system(), node.place().id(), node.require(RoleState.class),
                node.require(FabricService.class), node.stores().leaderBoard(), node.clock());
        node.provide(NodeServices.class, entities);
        node.provide(EntityShortcut.class, entities.shortcut());
        node.routes(routes -> new EntityRoutes(entities.operations()).addTo(routes));
    }
}
