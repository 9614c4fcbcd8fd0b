package io.lazuli.database.backup;

import io.lazuli.api.backup.ItemKind;
import io.lazuli.database.engine.Installations;
import io.lazuli.database.model.Definition;
import io.lazuli.database.model.ServerLinks;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.MemberFacts;
import io.lazuli.service.Descriptor;
import io.lazuli.service.Service;
import io.lazuli.service.ServiceContext;
import io.lazuli.service.periodic.Periodic;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;

/** Backup and restore of SQL databases. */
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
        node.repeat(new Periodic.OnLeader("discard-restores", SWEEP_INTERVAL, FormatLevel.DATABASES, transfer::discardAbandoned));
        if (node.place().hasRole(MemberFacts.STORAGE)) {
            node.spawn(JobKeeper.create(begin -> job -> work(node, begin).run(job)), JobKeeper.NAME);
        }
    }

    private static Job.Work work(ServiceContext node, JobKeeper.Begin begin) throws IOException {
        Installations installations = new Installations(node.config());
        Path program = installations.program(begin.majorVersion(), begin.dumpedName().isPresent() ? "pg_restore" : "pg_dump")
                .orElseThrow(() -> new IOException(installations.missing(begin.majorVersion())));
        Login admin = new Login(node.require(ServerLinks.class).dial(begin.primary().address()), begin.database(),
                Definition.ADMIN, begin.primary().password());
        return begin.dumpedName().isPresent() ? new Load(program, admin, begin.dumpedName().get()) : new Dump(program, admin);
    }
}
