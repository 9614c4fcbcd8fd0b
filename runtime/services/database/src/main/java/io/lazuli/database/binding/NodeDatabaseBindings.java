package io.lazuli.database.binding;

import io.lazuli.service.Descriptor;
import io.lazuli.service.Service;
import io.lazuli.service.ServiceContext;
import io.lazuli.service.databases.DatabaseBindings;

/** Offers the databases to the fabric and to the roles of this node. */
public final class NodeDatabaseBindings implements Service {

    @Override
    public Descriptor describe() {
        return Descriptor.named("database-bindings");
    }

    @Override
    public void start(ServiceContext node) {
        node.provide(DatabaseBindings.class, new CatalogBindings(node));
    }
}
