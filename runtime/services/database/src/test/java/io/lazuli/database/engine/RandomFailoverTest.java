package io.lazuli.database.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.database.model.Server;
import io.lazuli.database.model.Server.WalRelation;
import io.lazuli.database.model.Upstream;
import io.lazuli.database.model.WalPosition;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import io.lazuli.testsupport.TestSeed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three real servers fail over again and again while clients write. Some primaries die before anybody has caught up. */
@Tag("long")
@Needs(Prerequisite.POSTGRESQL)
@Tag(Area.DATABASES)
class RandomFailoverTest {

    private static final int ROUNDS = 30;
    private static final int WRITERS = 3;

    private final List<Copies.Copy> all = new ArrayList<>();
    private final AtomicInteger numbers = new AtomicInteger();
    private final List<Integer> acknowledged = Collections.synchronizedList(new ArrayList<>());
    private Copies.Copy primary;
    private int timeline = 2;

    @Test
    void everyAcknowledgedRowSurvives(@TempDir Path directory) throws Exception {
        Random random = new Random(TestSeed.get());
        Copies copies = new Copies(directory);
        try {
            List.of("a", "b", "c").forEach(name -> all.add(copies.add(name, "")));
            primary = all.getFirst();
            primary.server().initialize();
            primary.promote(timeline);
            primary.sql("create table t (n int primary key, filler text); alter table t alter filler set storage external");
            primary.configure(standbys());
            for (int round = 0; round < ROUNDS; round++) {
                for (Copies.Copy standby : standbys()) {
                    join(standby);
                }
                failOver(random);
            }
            for (Copies.Copy standby : standbys()) {
                join(standby);
                standby.catchUp(primary);
                String content = "select concat_ws(' ', count(*), sum(n), sum(hashtext(filler))) from t";
                assertEquals(primary.sql(content), standby.sql(content));
            }
        } finally {
            copies.killAll();
        }
    }

    private void failOver(Random random) throws Exception {
        Copies.Copy old = primary;
        int goal = acknowledged.size() + (random.nextInt(3) == 0 ? 0 : random.nextInt(100));
        List<Thread> writers = random.longs(WRITERS)
                .mapToObj(seed -> Thread.startVirtualThread(() -> write(old, new Random(seed)))).toList();
        Copies.await(() -> acknowledged.size() >= goal);
        for (Copies.Copy copy : all) {
            if (random.nextInt(copy == old ? 2 : 5) == 0) {
                copy.crash();
            }
        }
        NavigableMap<WalPosition, Copies.Copy> answers = new TreeMap<>();
        Collections.shuffle(all, random);
        for (Copies.Copy copy : all.subList(0, 2)) {
            answers.put(copy.fence(), copy);
        }
        primary = answers.lastEntry().getValue();
        timeline += random.nextInt(1, 4);
        primary.promote(timeline, standbys());
        String history = Files.readString(primary.wal().resolve(History.fileName(timeline)));
        assertEquals(answers.lastKey(), History.parse(timeline, history).switchPoints().getLast());

        all.getLast().fence();
        for (Thread writer : writers) {
            writer.interrupt();
            writer.join();
        }
        assertEquals("", primary.sql("select unnest(array" + acknowledged + "::int[]) except select n from t"));
    }

    private void write(Copies.Copy copy, Random random) {
        try (Connection connection = copy.login(0)) {
            while (!Thread.interrupted()) {
                int number = numbers.incrementAndGet();
                Copies.run(connection, "select pg_logical_emit_message(true, '', repeat('x', " + (1 << random.nextInt(21)) + "));"
                        + "insert into t values (" + number + ", repeat('x', " + (1 << random.nextInt(17)) + "))");
                acknowledged.add(number);
            }
        } catch (SQLException e) {
            System.out.println("a writer of " + copy.name() + " ends with " + e.getSQLState());
        }
    }

    private void join(Copies.Copy standby) throws Exception {
        Server server = standby.server();
        Upstream upstream = primary.upstream();
        if (server.hasData() && server.compare(upstream) == WalRelation.DIVERGED) {
            try {
                server.rewind(upstream, standby.name());
                System.out.println(standby.name() + " is rewound");
            } catch (IOException e) {
                System.out.println(standby.name() + " cannot be rewound: " + e.getMessage());
            }
        }
        if (!server.hasData() || server.compare(upstream) == WalRelation.STRANGE) {
            server.copyFrom(upstream, standby.name());
            System.out.println(standby.name() + " is copied");
        }
        assertEquals(WalRelation.BEHIND, server.compare(upstream));
        server.follow(upstream, standby.name(), standby.name());
    }

    private Copies.Copy[] standbys() {
        return all.stream().filter(copy -> copy != primary).toArray(Copies.Copy[]::new);
    }
}
