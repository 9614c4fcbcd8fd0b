package io.lazuli.database.backup;

import io.lazuli.api.backup.ItemKind;
import io.lazuli.database.engine.Installations;
import io.lazuli.database.model.Databases;
import io.lazuli.database.model.Definition;
import io.lazuli.database.model.ServerLinks;
import io.lazuli.database.model.Upstream;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.MemberFacts;
import io.lazuli.service.Descriptor;
import io.lazuli.service.Service;
import io.lazuli.service.ServiceContext;
import io.lazuli.service.periodic.Periodic;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;

/** Backup and restore of SQL databases, and their copies with another locale. */
public final class NodeDatabaseBackups implements Service {

    private static final Duration SWEEP_INTERVAL = Duration.ofMinutes(1);

    @Override
    public Descriptor describe() {
        return Descriptor.named("database-backups").backingUp(ItemKind.DATABASE);
    }

    @Override
    public void start(ServiceContext node) {
        DatabaseTransfer transfer = new DatabaseTransfer(node);
        node.backup(ItemKind.DATABASE, transfer);
        node.routes(new ConversionRoutes(new CloudConversions(node), Thread::startVirtualThread)::addTo);
        node.repeat(new Periodic.OnLeader("discard-restores", SWEEP_INTERVAL, FormatLevel.DATABASES, transfer::discardAbandoned));
        if (node.place().hasRole(MemberFacts.STORAGE)) {
            node.spawn(BackupJobRegistry.create((id, begin) -> job -> work(node, id, begin, job)), BackupJobRegistry.NAME);
        }
    }

    private static void work(ServiceContext node, String id, BackupJobRegistry.Begin begin, Job job)
            throws IOException, SQLException, InterruptedException {
        Login admin = admin(node, begin.primary(), begin.database());
        if (begin.dumpedName().isEmpty()) {
            new Dump(job, program(node, begin, "pg_dump"), admin).giveAll();
            return;
        }
        Load load = new Load(job, program(node, begin, "pg_restore"), admin, begin.dumpedName().get(), begin.partial(),
                extensions -> node.require(Databases.class).allowExtensions(id, extensions));
        if (begin.original().isEmpty()) {
            job.lacks(load.run(job::take, Load.Review.NONE));
        } else {
            new Conversion(load, program(node, begin, "pg_dump"), admin(node, begin.original().get(), load.dumpedName()))
                    .run(node.require(Databases.class), id);
        }
    }

    private static Path program(ServiceContext node, BackupJobRegistry.Begin begin, String name) throws IOException {
        Installations installations = new Installations(node.config());
        return installations.program(begin.majorVersion(), name)
                .orElseThrow(() -> new IOException(installations.missing(begin.majorVersion())));
    }

    private static Login admin(ServiceContext node, Upstream primary, String database) throws IOException {
        return new Login(node.require(ServerLinks.class).dial(primary.address()), database, Definition.ADMIN, primary.password());
    }
}
