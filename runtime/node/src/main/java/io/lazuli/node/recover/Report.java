package io.lazuli.node.recover;

import io.lazuli.cli.terminal.ByteCount;
import io.lazuli.kernel.files.DurableFiles;
import io.lazuli.service.Salvage;
import io.lazuli.storage.chunk.local.RecoveredChunks;
import io.lazuli.storage.model.PartitionKind;
import io.lazuli.storage.store.recovery.GroupHistory;
import io.lazuli.storage.store.recovery.RecoveredStore;
import io.lazuli.storage.store.recovery.SurvivingReplica;
import io.lazuli.storage.store.recovery.SurvivingRows;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What a recovery says, line by line as it finds it out: to the person, and into a file. Holds only counts. */
final class Report implements Salvage.Findings, AutoCloseable {

    private final PrintWriter out;
    private final Path file;
    private final PrintWriter kept;
    private long items;
    private long lackingBlobs;
    private long missingChunks;

    Report(PrintWriter out, Path file) throws IOException {
        this.out = out;
        this.file = file;
        this.kept = new PrintWriter(Files.newBufferedWriter(file));
    }

    void sources(List<Path> directories) {
        say("Reading all rows and chunks in");
        directories.forEach(directory -> say("  " + directory));
    }

    void lines(List<String> lines) {
        lines.forEach(line -> say("  " + printable(line)));
    }

    void beginSpace(long chunkFileBytes) {
        say("\nRoom");
        say("  chunks need at most about " + ByteCount.of(chunkFileBytes)
                + ". Counting each only once reads all their headers, which can take hours on large disks.");
    }

    void unreadable(Path extent) {
        say("  " + extent + " cannot be opened; its chunks are passed over");
    }

    void groups(RecoveredStore store, List<SurvivingReplica> replicas) {
        say("\nGroups");
        for (int number = 0; number < store.groups(); number++) {
            int group = number;
            List<SurvivingReplica> found = replicas.stream().filter(replica -> replica.group() == group).toList();
            Optional<GroupHistory> history = store.history(group);
            say("  group " + group + ": " + history.map(taken -> summary(taken, found.size())).orElse(group == 0
                    ? "NO REPLICA. All names, deployments, bills and accounts of 'lazuli account create' are lost"
                    : "NO REPLICA. What it held is lost"));
            found.forEach(replica -> replica(replica, history.filter(taken -> uses(taken, replica)).isPresent()));
            history.ifPresent(this::losses);
        }
        say("""
                  Of each group the replica with the highest last term and index is taken, with its whole log.
                  Other replicas fill in what it has lost.
                  Acknowledged writes behind its last entry are missing; only the lost disks could tell whether there were any.
                  Its last entries may never have been committed, so writes that no client saw succeed may be there.\
                """);
    }

    private static boolean uses(GroupHistory history, SurvivingReplica replica) {
        return history.base().filter(base -> base.replica().equals(replica)).isPresent()
                || history.between(history.baseIndex() + 1, history.lastIndex()).stream()
                        .anyMatch(piece -> piece.replica().equals(replica));
    }

    private static String summary(GroupHistory taken, int found) {
        return "last entry " + taken.lastIndex() + " of term " + taken.newest().last().term() + "; replicas found: " + found
                + (taken.newest().voters() == 0 ? "" : " of " + taken.newest().voters());
    }

    private void losses(GroupHistory history) {
        history.base().filter(base -> history.isSalvaged()).ifPresent(base ->
                say("    DAMAGED ROWS: the sound blocks of " + base.rows().database() + " are taken"));
        history.holes().forEach(hole -> say("    LOST: entries " + hole.first() + " to " + hole.last()
                + (hole.synced() ? " were synced and are lost" : " are lost")));
        if (!history.holes().isEmpty()) {
            say("    They may have held the last writes of anything in this group, also of what is not named below.");
        }
    }

    void replica(SurvivingReplica replica, boolean taken) {
        long applied = replica.rows().stream().mapToLong(SurvivingRows::index).max().orElse(0);
        say("    " + (taken ? "taken   " : "unused  ") + replica.directory() + ": " + (replica.last().index() == 0 ? "no entry"
                : "entry " + replica.last().index() + " of term " + replica.last().term() + ", "
                        + (replica.last().index() - applied) + " only in the log")
                + replica.written().map(time -> ", written " + time.truncatedTo(ChronoUnit.SECONDS)).orElse(""));
        replica.remarks().forEach(remark -> say("            " + printable(remark)));
        if (!taken && replica.divergence().isPresent()) {
            say("            has writes that the group's history lacks; --diverged reads those of the last such replica");
        }
    }

    /** What has left no row has no name to be told by. */
    void unnamed(RecoveredStore store) {
        Map.of(PartitionKind.JOURNAL, "journals", PartitionKind.PACKAGE, "role packages", PartitionKind.MAP,
                "usage, quotas and hubs")
                .entrySet().stream().sorted(Map.Entry.comparingByKey()).filter(kind -> store.isHit(0, kind.getKey()))
                .forEach(kind -> item(kind.getValue() + " in group 0: damaged; some may be missing that cannot be named"));
    }

    private static String printable(String text) {
        return text.replaceAll("\\p{Cntrl}", "?");
    }

    void databases(List<String> lines) {
        if (!lines.isEmpty()) {
            say("\nDatabases");
            lines(lines);
        }
    }

    void beginItems() {
        say("\nQueues, tables, containers, blobs and hubs that are known to be affected");
    }

    @Override
    public void detail(String text) {
        say("      " + printable(text));
    }

    @Override
    public void blob(String name, int chunks) {
        lackingBlobs++;
        missingChunks += chunks;
        item("blob " + name + ": chunks without a copy: " + chunks);
    }

    @Override
    public void item(String line) {
        items++;
        say("  " + printable(line));
    }

    void endItems() {
        if (items == 0) {
            say("  none");
        }
    }

    void volumes(List<String> lines) {
        if (!lines.isEmpty()) {
            say("\nVolumes");
            lines(lines);
        }
    }

    void consequences(RecoveredChunks.Tally chunks, NewConfig config, List<String> onMasterKey) {
        say("\nChunks");
        say("  found: " + chunks.chunks() + " with " + chunks.bytes()
                + " bytes; damaged copies passed over: " + chunks.damagedCopies());
        say("  without a copy: " + missingChunks
                + (lackingBlobs == 0 ? "" : "; blobs that cannot be read whole: " + lackingBlobs));
        say("\nThe new cloud");
        say(config.oldFile().map(old -> "  Configured accounts, the admin token and other settings are those of " + old + ".")
                .orElse("  NO CONFIGURATION was found, so it is in development mode, without configured accounts and admin token."
                        + "\n  Their data are kept. Name an old node's file with --old-config."));
        onMasterKey.forEach(line -> say("  " + printable(line)));
        if (config.lostTls()) {
            say("  TLS IS OFF, since the certificates were those of the old nodes. Set lazuli.tls before the host.");
            say("  Until then every role can join as a node. A cloud of 'lazuli up' gets it back by 'lazuli secure'.");
        }
        if (config.second()) {
            say("  It is a second cloud, to read from. It has another name, runs no deployments and makes no backups.");
            return;
        }
        say("""
                  It has another name, so it refuses the old nodes. Never start those again: they would be a second cloud.
                  Deployments and their schedules START BY THEMSELVES and may repeat work. To look first, take "compute" out of
                  the roles in its node.conf.\
                """);
    }

    /** @param cloud empty if nothing was written */
    static String end(Optional<Path> cloud, NewConfig config, String reportFile) {
        return cloud.map(root -> """

                The cloud %s is in %s, with this report in %s.
                Start it:      lazuli up --data %2$s
                Make it safe:  lazuli up --data %2$s --nodes 3
                For several machines, set lazuli.node.host in %s before the first start.\
                """.formatted(config.cloudName(), root, Path.of(NewConfig.NODE_ID, reportFile),
                        root.resolve(NewConfig.NODE_ID).resolve(NewConfig.NODE_FILE)))
                .orElse("\nNothing was written. To make this cloud, repeat the command with --to DIR --confirm.");
    }

    private void say(String line) {
        out.println(line);
        out.flush();
        kept.println(line);
    }

    @Override
    public void close() throws IOException {
        kept.close();
        if (kept.checkError()) {
            throw new IOException("cannot write " + file);
        }
        DurableFiles.sync(file);
    }
}
