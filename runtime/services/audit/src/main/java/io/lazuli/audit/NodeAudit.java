package io.lazuli.audit;

import com.typesafe.config.Config;
import io.lazuli.api.ApiJson;
import io.lazuli.api.audit.AuditApi.Kind;
import io.lazuli.api.backup.ItemKind;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.SettingsReader;
import io.lazuli.service.Descriptor;
import io.lazuli.service.RowKind;
import io.lazuli.service.Samples;
import io.lazuli.service.Service;
import io.lazuli.service.ServiceContext;
import io.lazuli.service.StopStage;
import io.lazuli.service.audit.AuditTrail;
import io.lazuli.service.periodic.Periodic;
import io.lazuli.service.projects.Projects;
import io.lazuli.storage.model.PartitionKind;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/** The audit log. Each edge node writes and shows it, and the leader of group 0 deletes what is too old. */
public final class NodeAudit implements Service {

    private static final Duration TICK_INTERVAL = Duration.ofSeconds(1);
    private static final Duration SWEEP_INTERVAL = Duration.ofMinutes(15);
    private static final Duration MIN_RETENTION = Duration.ofDays(1);
    private static final Duration MAX_RETENTION = Duration.ofDays(36_500);
    private static final int MAX_REFUSALS = 1_000_000;

    @Override
    public Descriptor describe() {
        return Descriptor.named("audit").backingUp(ItemKind.AUDIT)
                .storing(RowKind.backedUp(PartitionKind.MAP, Lane.PREFIX, RowKind.Lifetime.CLOUD, ItemKind.AUDIT));
    }

    @Override
    public void check(Config config) {
        retentionMillis(new SettingsReader(config));
    }

    @Override
    public void start(ServiceContext node) {
        SettingsReader settings = new SettingsReader(node.config());
        Retention retention = new Retention(node.rows(), node.clock(),
                retentionMillis(settings),
                settings.intIn("lazuli.audit.max-refusals", 1, MAX_REFUSALS));
        Supplier<Projects> projects = () -> node.require(Projects.class);
        String id = node.place().id().value();
        Backlog backlog = new Backlog(id, new SecureRandom().nextLong(), node.clock());
        AuditWriter writer = new AuditWriter(id, backlog, new AuditWriter.Needs(node.rows(),
                () -> node.stores().leaderBoard().takesGrowth(0), new ProjectLookup(projects), node.warnings(),
                Thread::startVirtualThread));

        node.provide(AuditTrail.class, writer);
        node.repeat(new Periodic.OnEveryNode("audit-flush", TICK_INTERVAL, writer::tick));
        node.repeat(new Periodic.OnLeader("audit-retention", SWEEP_INTERVAL, FormatLevel.TEAMS, retention::sweep));
        node.onStop(StopStage.FLUSH, writer::stop);
        node.backup(ItemKind.AUDIT, new AuditTransfer(node.rows(), node.clock()));
        node.metrics("audit", samples -> sample(backlog.counts(), samples));
        node.routes(new AuditRoutes(new StoredAuditLog(node.rows(), writer, projects))::addTo);
    }

    private static void sample(Backlog.Counts counts, Samples samples) {
        for (Kind kind : List.of(Kind.CHANGE, Kind.DISCLOSURE, Kind.REFUSAL, Kind.DATA)) {
            samples.counter("lazuli.audit.requests", "Requests that were handed to the audit log",
                    counts.recorded().getOrDefault(kind, 0L), "kind", ApiJson.word(kind));
        }
        samples.counter("lazuli.audit.dropped", "Requests that the audit log lacks, because too many entries waited",
                counts.dropped());
        samples.gauge("lazuli.audit.waiting", "Entries of the audit log that wait for the store", counts.waiting());
    }

    private static long retentionMillis(SettingsReader settings) {
        return settings.millisIn("lazuli.audit.retention", MIN_RETENTION.toMillis(), MAX_RETENTION.toMillis());
    }
}
