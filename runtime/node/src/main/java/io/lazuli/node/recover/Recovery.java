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
import io.lazuli.storage.chunk.local.LocalSettings;
import io.lazuli.storage.chunk.local.RecoveredChunks;
import io.lazuli.storage.chunk.node.ChunkSettings;
import io.lazuli.storage.chunk.placement.SlotTable;
import io.lazuli.storage.chunk.placement.SlotTableRows;
import io.lazuli.storage.store.StoreSettings;
import io.lazuli.storage.store.recovery.GroupHistory;
import io.lazuli.storage.store.recovery.RecoveredStore;
import io.lazuli.storage.store.recovery.SurvivingReplica;
import io.lazuli.vault.keys.NodeKeyring;
import io.lazuli.volume.keeper.VolumeRecovery;
import io.lazuli.volume.store.PackLosses;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The steps of a recovery: room, replicas, chunks, databases, repairs, volumes, and the node's own files. One that only reports
 * takes the same steps in a temporary directory, so both say the same.
 *
 * <p>The new node gets no file {@code clock}. It then knows nothing of time, and destroys nothing by its age for a day.
 */
final class Recovery {

    static final String FORMAT_LEVEL_FILE = "format-level";
    private static final String REPORT_FILE = "recovery-report.txt";

    private final OldNodes nodes;
    private final OldDisks oldDisks;
    private final NewConfig config;
    private final OldKeys keys;
    private final Workspace workspace;
    private final PrintWriter out;
    private final long nowMillis;
    private final boolean writes;
    private final Config defaults = ConfigFactory.defaultReference();
    private final LocalSettings chunkSettings = ChunkSettings.of(defaults).local();

    Recovery(OldNodes nodes, OldDisks oldDisks, NewConfig config, OldKeys keys, Workspace workspace, PrintWriter out,
            long nowMillis) {
        this.nodes = nodes;
        this.oldDisks = oldDisks;
        this.config = config;
        this.keys = keys;
        this.workspace = workspace;
        this.out = out;
        this.nowMillis = nowMillis;
        this.writes = workspace.target().isPresent();
    }

    /** @param target is measured also if nothing is written */
    void run(boolean diverged, Optional<Path> target, NewDisks newDisks) throws IOException {
        requireUnderstood(nodes.formatLevel());
        Path node = workspace.node();
        UUID cloudId = UUID.randomUUID();
        try (Report report = new Report(out, node.resolve(REPORT_FILE));
                RecoveredChunks chunks = new RecoveredChunks(workspace.scratch(), chunkSettings)) {
            report.sources(nodes.directories());
            report.lines(oldDisks.report());
            DatabaseRecovery databases = databases();
            List<SurvivingReplica> replicas = replicas();
            List<SurvivingReplica> chosen = choose(replicas, diverged, report);
            report.beginSpace(SpaceSurvey.fileBytes(chunkDirectories()));
            RecoveredChunks.Survey survey = chunks.survey(chunkDirectories());
            SpacePlan space = planSpace(survey, chosen, Stream.concat(target.stream(), newDisks.paths().stream()).toList());
            report.lines(space.report());
            if (writes && space.shortage().isPresent()) {
                throw new RecoveryException(space.shortage().get());
            }
            int highestGroup = Math.max(
                    survey.highestGroup(), replicas.stream().mapToInt(SurvivingReplica::group).max().orElse(0));
            try (RecoveredStore store =
                    RecoveredStore.open(node.resolve("store"), StoreSettings.of(defaults), chosen, highestGroup, !writes)) {
                int level = Math.max(nodes.formatLevel(), store.formatLevel());
                requireUnderstood(level);
                checkDisks(store, level, newDisks, report);
                copyChunks(chunks, space, newDisks, report);
                report.groups(store, replicas);
                report.databases(databases.run(store, NewConfig.NODE_ID, Optional.of(node).filter(any -> writes), nowMillis));
                repair(store, chosen, chunks, report);
                report.consequences(chunks.tally(), config, keys.report(NodeKeyring.masterKeyId(store)));
                if (writes) {
                    if (level >= FormatLevel.SLOTS) {
                        // The old table names nodes that are gone. The new id keeps their further disks out.
                        store.write(SlotTableRows.PARTITION, List.copyOf(SlotTableRows.puts(SlotTable.empty(cloudId))));
                    }
                    store.finish(level);
                    chunks.finish();
                    DurableFiles.replace(node.resolve(FORMAT_LEVEL_FILE), level + "\n");
                }
            }
        }
        if (writes) {
            DurableFiles.replace(node.resolve(DataDirectory.CLOUD_NAME_FILE), config.cloudName() + "\n");
            if (nodes.directories().stream().anyMatch(old -> Files.exists(old.resolve(DataDirectory.NETWORKS_FILE)))) {
                DurableFiles.replace(node.resolve(DataDirectory.NETWORKS_FILE), "");
            }
            keys.write(node);
            config.write(node, newDisks.paths());
            newDisks.publish(cloudId, node);
            workspace.publish();
        }
        out.println(Report.end(workspace.target(), config, REPORT_FILE));
        out.flush();
    }

    private List<Path> chunkDirectories() {
        return Stream.concat(
                nodes.directories().stream().map(node -> node.resolve("chunks")), oldDisks.chunkDirectories().stream()).toList();
    }

    private SpacePlan planSpace(RecoveredChunks.Survey survey, List<SurvivingReplica> chosen, List<Path> paths)
            throws IOException {
        List<SpacePlan.Target> targets = new ArrayList<>();
        for (Path path : paths) {
            targets.add(SpaceSurvey.target(path, chunkSettings.reserveBytes()));
        }
        return new SpacePlan(survey.diskBytes(), SpaceSurvey.rowAndDatabaseBytes(chosen, nodes.directories()), targets);
    }

    private void checkDisks(RecoveredStore store, int level, NewDisks newDisks, Report report) throws IOException {
        if (level < FormatLevel.SLOTS && !newDisks.paths().isEmpty()) {
            throw new RecoveryException("further disks need format level " + FormatLevel.SLOTS + ", and these data have " + level
                    + "; leave out --to-disk, and add the disks when the new cloud runs");
        }
        Optional<SlotTable> table = SlotTableRows.read(store);
        table.ifPresent(old -> oldDisks.requireCloud(old.cloudId(), nodes.directories().getFirst()));
        report.lines(oldDisks.coverage(table));
    }

    private void copyChunks(RecoveredChunks chunks, SpacePlan space, NewDisks newDisks, Report report) throws IOException {
        if (writes) {
            List<Long> weights = space.weights();
            chunks.writeTo(workspace.node().resolve("chunks"), weights.getFirst());
            for (int i = 1; i < weights.size(); i++) {
                chunks.writeTo(newDisks.prepare(space.targets().get(i).path()), weights.get(i));
            }
        }
        for (Path directory : chunkDirectories()) {
            chunks.add(directory).forEach(report::unreadable);
        }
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

    private void repair(RecoveredStore store, List<SurvivingReplica> chosen, RecoveredChunks chunks, Report report)
            throws IOException {
        Set<Integer> lost = new TreeSet<>();
        for (int group = 0; group < store.groups(); group++) {
            lost.add(group);
        }
        chosen.forEach(replica -> lost.remove(replica.group()));
        report.beginItems();
        PackLosses losses = new PackLosses(report);
        Salvage salvage = new Salvage(store, lost, chunks::holds, nowMillis, losses);
        Services.all().forEach(service -> service.recover(salvage));
        report.unnamed(store);
        report.endItems();
        report.volumes(new VolumeRecovery(nodes.directories(), NewConfig.NODE_ID, workspace.target().map(any -> workspace.node()))
                .run(store, losses.volumeIds()));
    }
}
