package io.lazuli.node.recover;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigResolveOptions;
import io.lazuli.database.model.DatabaseException;
import io.lazuli.database.recover.DatabaseRecovery;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.files.DataDirectory;
import io.lazuli.kernel.files.DurableFiles;
import io.lazuli.node.Services;
import io.lazuli.service.Salvage;
import io.lazuli.storage.chunk.local.RecoveredChunks;
import io.lazuli.storage.chunk.node.ChunkSettings;
import io.lazuli.storage.chunk.placement.SlotTable;
import io.lazuli.storage.chunk.placement.SlotTableRows;
import io.lazuli.storage.store.StoreSettings;
import io.lazuli.storage.store.recovery.GroupHistory;
import io.lazuli.storage.store.recovery.RecoveredStore;
import io.lazuli.storage.store.recovery.SurvivingReplica;
import io.lazuli.vault.keys.NodeKeyring;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * The steps of a recovery: chunks, replicas, databases, repairs, and the node's own files. One that only reports takes the same
 * steps in a temporary directory, so both say the same.
 *
 * <p>The new node gets no file {@code clock}. It then knows nothing of time, and destroys nothing by its age for a day.
 */
final class Recovery {

    static final String FORMAT_LEVEL_FILE = "format-level";
    private static final String REPORT_FILE = "recovery-report.txt";

    private final OldNodes nodes;
    private final NewConfig config;
    private final OldKeys keys;
    private final Workspace workspace;
    private final PrintWriter out;
    private final long nowMillis;
    private final boolean writes;
    private final Config defaults = ConfigFactory.defaultReference();

    Recovery(OldNodes nodes, NewConfig config, OldKeys keys, Workspace workspace, PrintWriter out, long nowMillis) {
        this.nodes = nodes;
        this.config = config;
        this.keys = keys;
        this.workspace = workspace;
        this.out = out;
        this.nowMillis = nowMillis;
        this.writes = workspace.target().isPresent();
    }

    void run(boolean diverged) throws IOException {
        requireUnderstood(nodes.formatLevel());
        Path node = workspace.node();
        Optional<Path> newChunks = writes ? Optional.of(node.resolve("chunks")) : Optional.empty();
        try (Report report = new Report(out, node.resolve(REPORT_FILE));
                RecoveredChunks chunks =
                        new RecoveredChunks(workspace.scratch(), newChunks, ChunkSettings.of(defaults).local())) {
            report.sources(nodes.directories());
            DatabaseRecovery databases = databases();
            List<SurvivingReplica> replicas = replicas();
            List<SurvivingReplica> chosen = choose(replicas, diverged, report);
            for (Path directory : nodes.directories()) {
                chunks.add(directory.resolve("chunks")).forEach(report::unreadable);
            }
            int highestGroup = Math.max(
                    chunks.tally().highestGroup(), replicas.stream().mapToInt(SurvivingReplica::group).max().orElse(0));
            try (RecoveredStore store =
                    RecoveredStore.open(node.resolve("store"), StoreSettings.of(defaults), chosen, highestGroup, !writes)) {
                int level = Math.max(nodes.formatLevel(), store.formatLevel());
                requireUnderstood(level);
                report.groups(store, replicas);
                report.databases(databases.run(store, NewConfig.NODE_ID, Optional.of(node).filter(any -> writes), nowMillis));
                repair(store, chosen, chunks, report);
                report.consequences(chunks.tally(), config, keys.report(NodeKeyring.masterKeyId(store)));
                if (writes) {
                    if (level >= FormatLevel.SLOTS) {
                        // The old table names nodes that are gone. The new id keeps their further disks out.
                        store.write(SlotTableRows.PARTITION, List.copyOf(SlotTableRows.puts(SlotTable.empty(UUID.randomUUID()))));
                    }
                    store.finish(level);
                    chunks.finish();
                    DurableFiles.replace(node.resolve(FORMAT_LEVEL_FILE), level + "\n");
                }
            }
        }
        if (writes) {
            DurableFiles.replace(node.resolve(DataDirectory.CLOUD_NAME_FILE), config.cloudName() + "\n");
            keys.write(node);
            config.write(node);
            workspace.publish();
        }
        out.println(Report.end(workspace.target(), config, REPORT_FILE));
        out.flush();
    }

    private static void requireUnderstood(int level) {
        FormatLevel.UNDERSTOOD.refusal("this program", level).ifPresent(refusal -> {
            throw new RecoveryException(refusal);
        });
    }

    private DatabaseRecovery databases() throws IOException {
        try {
            return DatabaseRecovery.survey(nodes.directories(), () -> config.cloud().withFallback(defaults)
                    .resolve(ConfigResolveOptions.defaults().setAllowUnresolved(true)));
        } catch (DatabaseException e) {
            throw new RecoveryException(e.getMessage());
        }
    }

    private List<SurvivingReplica> replicas() throws IOException {
        List<SurvivingReplica> replicas = new ArrayList<>();
        for (Path directory : nodes.directories()) {
            replicas.addAll(SurvivingReplica.in(directory.resolve("store")));
        }
        return replicas;
    }

    /** Diverged replicas are left out. On request the last one of a group takes the place of all others. */
    private static List<SurvivingReplica> choose(List<SurvivingReplica> replicas, boolean diverged, Report report) {
        if (diverged && replicas.stream().allMatch(replica -> replica.divergence().isEmpty())) {
            throw new RecoveryException("these directories hold no diverged replica; leave out --diverged");
        }
        List<SurvivingReplica> chosen = new ArrayList<>();
        for (List<SurvivingReplica> ofGroup :
                replicas.stream().collect(Collectors.groupingBy(SurvivingReplica::group)).values()) {
            List<SurvivingReplica> usable = ofGroup.stream().filter(replica -> diverged && replica.divergence().isPresent())
                    .max(Comparator.comparing(replica -> replica.divergence().orElseThrow())).map(List::of)
                    .orElse(ofGroup.stream().filter(replica -> replica.divergence().isEmpty()).toList());
            GroupHistory.of(usable).ifPresent(history -> chosen.addAll(usable));
        }
        if (chosen.isEmpty()) {
            replicas.forEach(replica -> report.replica(replica, false));
            throw new RecoveryException("these directories hold no replica that can be read; restore a backup instead");
        }
        return chosen;
    }

    private void repair(RecoveredStore store, List<SurvivingReplica> chosen, RecoveredChunks chunks, Report report) {
        Set<Integer> lost = new TreeSet<>();
        for (int group = 0; group < store.groups(); group++) {
            lost.add(group);
        }
        chosen.forEach(replica -> lost.remove(replica.group()));
        report.beginItems();
        Salvage salvage = new Salvage(store, lost, chunks::holds, nowMillis, report);
        Services.all().forEach(service -> service.recover(salvage));
        report.unnamed(store);
    }
}
