package io.lazuli.systemtest.databases;

import static io.lazuli.systemtest.databases.TrialDatabase.query;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.typesafe.config.ConfigFactory;
import io.lazuli.systemtest.support.SmallDisk;
import io.lazuli.testing.Await;
import io.lazuli.testing.DatabaseProcesses;
import io.lazuli.testing.process.LazuliCloud;
import io.lazuli.testing.process.NodeNetwork;
import io.lazuli.testing.process.SystemCommands;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** A database in the directory of a cloud of processes, which is stopped, copied or filled. */
@Tag("long")
@Needs(Prerequisite.POSTGRESQL)
@EnabledOnOs(OS.LINUX)
@Tag(Area.DATABASES)
class DatabaseDirectoryIT {

    private static final String NODE = "node-1";
    private static final int DISK_MIB = 1_024;
    /** The store keeps a quarter of a small disk. */
    private static final long RESERVE_BYTES = ((long) DISK_MIB << 20) / 4;
    private static final String ADD_ONE_MIB = "insert into ballast select repeat('x', 1000) from generate_series(1, 1000)";
    private static final String READ_WRITE = "begin read write; %s; commit";

    @Test
    void downAndUpCauseNoFailover() throws SQLException {
        try (LazuliCloud cloud = LazuliCloud.start(3)) {
            cloud.keepLogs();
            TrialDatabase database = TrialDatabase.create(cloud);
            database.assertWholeOn(cloud.nodeIds());
            database.switchOverTo("node-3");
            database.assertWholeOn(cloud.nodeIds());
            long failovers = database.failovers();
            try (NumberedRows rows = new NumberedRows(database, cloud.nodeIds())) {
                rows.awaitCommits();
                cloud.command("down");
                assertEquals(List.of(), DatabaseProcesses.in(cloud.data()));
            }
            cloud.up();
            database.assertWholeOn(cloud.nodeIds());
            assertEquals(failovers, database.failovers());
            assertEquals("node-3", database.primary());
            cloud.deleteLogs();
        }
    }

    @Test
    void aCopiedDirectoryLeavesTheOriginalsServersAlone() throws IOException {
        try (LazuliCloud original = LazuliCloud.start(1); NodeNetwork elsewhere = NodeNetwork.loopback(1, 3_000)) {
            original.keepLogs();
            TrialDatabase database = TrialDatabase.create(original);
            database.insert(NODE);
            TrialCopy server = database.copy(NODE);
            Optional<Integer> pid = server.pid();
            Path copied = original.data().resolveSibling(original.data().getFileName() + "-copy");
            Path twinned = original.data().resolveSibling(original.data().getFileName() + "-twin");
            original.pause(original.pid(NODE));
            server.pause();
            SystemCommands.run("cp", "-a", original.data().toString(), copied.toString());
            server.resume();
            original.resume(original.pid(NODE));
            SystemCommands.run("cp", "-a", copied.toString(), twinned.toString());
            database.insert(NODE);

            try (LazuliCloud copy = new LazuliCloud(copied, 1, "")) {
                copy.keepLogs();
                copy.run("down");
                move(copied, elsewhere.ports(1), true);
                copy.up();
                Await.until("the copy serves", () ->
                        copy.run("database", "query", TrialDatabase.NAME, "delete from numbers").status() == 0);
                copy.command("database", "delete", TrialDatabase.NAME, "--yes");
                copy.command("down");
                copy.deleteLogs();
            }
            try (LazuliCloud twin = new LazuliCloud(twinned, 1, "")) {
                move(twinned, elsewhere.ports(1), false);
                twin.run("up", "--timeout=1");
                Await.until("the twin has met the original",
                        () -> TrialCopy.read(twinned.resolve(NODE).resolve("log/node.log")).contains("runs no databases"));
                Await.until("the twin refuses its stale copy",
                        () -> TrialCopy.read(twinned.resolve(NODE).resolve("log/node.log")).contains("it belongs to the node"));
                database.assertWholeOn(List.of(NODE));
                assertEquals(pid, server.pid());
                assertEquals(List.of(), DatabaseProcesses.in(twinned));
            }
            original.deleteLogs();
        }
    }

    /** Gives a cloud of one node other ports. Unless that is declared, the node joins the original's cluster. */
    private static void move(Path cloud, Map<String, Integer> ports, boolean declared) throws IOException {
        Path conf = cloud.resolve(NODE).resolve("node.conf");
        List<String> lines = new ArrayList<>();
        ports.forEach((name, port) -> lines.add("lazuli.ports." + name + " = " + port));
        lines.add("lazuli.ports.shared-gateway = " + ports.get("gateway"));
        if (declared) {
            lines.add("lazuli.cloud.moved = [\"127.0.0.1:%d=127.0.0.1:%d\"]"
                    .formatted(ConfigFactory.parseFile(conf.toFile()).getInt("lazuli.ports.raft"), ports.get("raft")));
        }
        Files.write(conf, lines, StandardOpenOption.APPEND);
    }

    @Test
    @Needs(Prerequisite.MOUNTS)
    void aGrowingDatabaseIsStoppedBeforeTheStoresReserveAndCanStillDelete() throws IOException, InterruptedException {
        try (SmallDisk disk = SmallDisk.mount(DISK_MIB);
                LazuliCloud cloud = LazuliCloud.startIn(Files.createDirectory(disk.root().resolve("cloud")), 1)) {
            TrialDatabase database = TrialDatabase.create(cloud);
            database.insert(NODE);
            database.execute(NODE, "create table if not exists ballast (filler text)");

            for (String statement : List.of(ADD_ONE_MIB, READ_WRITE.formatted(ADD_ONE_MIB))) {
                SQLException refusal = assertThrows(SQLException.class, () -> {
                    try (Connection connection = database.persistently(() -> database.connect(NODE))) {
                        while (Files.getFileStore(disk.root()).getUsableSpace() > RESERVE_BYTES) {
                            query(connection, statement);
                        }
                    }
                }, "it has taken the store's reserve with: " + statement);
                System.out.println((Files.getFileStore(disk.root()).getUsableSpace() >> 20) + " MiB are free at: " + refusal);
            }
            database.awaitStatus("it tells of the disk", status -> status.path("problems").toString().contains("disk"));
            cloud.command("queue", "create", "lines");
            cloud.command("queue", "put", "lines", "the store has room");
            database.assertNothingIsLost(NODE);

            database.execute(NODE, READ_WRITE.formatted("drop table if exists ballast"));
            database.assertWholeOn(List.of(NODE));
        }
    }
}
