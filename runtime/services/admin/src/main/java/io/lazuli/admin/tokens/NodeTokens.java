package io.lazuli.admin.tokens;

import io.lazuli.api.backup.ItemKind;
import io.lazuli.service.Descriptor;
import io.lazuli.service.IsolationGaps;
import io.lazuli.service.RowKind;
import io.lazuli.service.Salvage;
import io.lazuli.service.Service;
import io.lazuli.service.ServiceContext;
import io.lazuli.service.documents.StoredDocuments;
import io.lazuli.service.identity.IdentityGrants;
import io.lazuli.service.projects.ProjectData;
import io.lazuli.service.projects.Projects;
import java.security.SecureRandom;

/** The tokens of the management API, and the routes of all grants. */
public final class NodeTokens implements Service {

    private static final RowKind ROWS = RowKind.documents(AccessStore.DOCUMENT, new RowKind.BackedUp(ItemKind.ACCESS));

    @Override
    public Descriptor describe() {
        return Descriptor.named("tokens").storing(ROWS).backingUp(ItemKind.ACCESS);
    }

    @Override
    public void start(ServiceContext node) {
        AccessStore store = new AccessStore(node.documents(), node.formatLevel(), node.clock());
        Projects projects = node.require(Projects.class);
        node.provide(AccessStore.class, store);
        node.provide(ProjectData.class, resource -> store.update(table -> table.forget(resource)));
        node.backup(ItemKind.ACCESS, new AccessTransfer(store, projects));
        node.routes(routes -> {
            IdentityGrants directory = node.require(IdentityGrants.class);
            IsolationRoutes isolation = new IsolationRoutes(IsolationGaps.of(node), store, directory, projects, node.clock());
            isolation.addTo(routes);
            new TokenRoutes(store, projects, node.clock(), new SecureRandom(), isolation).addTo(routes);
            new GrantRoutes(store, directory, projects, node.clock(), isolation).addTo(routes);
        });
    }

    @Override
    public void recover(Salvage salvage) {
        AccessTable table = AccessTable.read(StoredDocuments.read(salvage.store(), AccessStore.DOCUMENT));
        if (!table.origin().isEmpty()) {
            StoredDocuments.write(salvage.store(), AccessStore.DOCUMENT, table.withoutOrigin().text());
        }
        if (!table.tokens().isEmpty()) {
            salvage.findings().item("tokens: " + table.tokens().size() + " are kept; one that was revoked just before the loss"
                    + " may be valid again, so check 'lazuli token list' and 'lazuli grant list'");
        }
    }
}
