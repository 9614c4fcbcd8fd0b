package io.lazuli.systemtest.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.systemtest.load.Broken;
import io.lazuli.systemtest.load.ConstantRateClient;
import io.lazuli.systemtest.load.RatedWork;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.LongForm;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A damaged disk is noticed, healed, and never believed. {@link DamageRunIT} tries all files.
 * {@code -Dlazuli.seed} repeats the choices of a run.
 */
@Tag(Area.PROMISES)
class DamagedDiskIT {

    private static final int REQUESTS_PER_SECOND = LongForm.choose(21, 42);

    @Test
    void aLoneNodeWithAChangedBitInItsLogRefusesAndNamesTheWayOut() throws Exception {
        DamageTrial.run(1, "", trial -> {
            trial.data.putMessages("node-1", 100);
            trial.cloud.kill(List.of("node-1"));
            DamagedFile log = trial.changeBit("node-1", DamageTrial.RAFT_LOG);
            String refusal = trial.refusalOf("node-1");
            assertTrue(log.isNamedIn(refusal) && refusal.contains("lazuli recover"), refusal);
        });
    }

    @Test
    void threeNodesHealDamagedFilesAndLoseNothing() throws Exception {
        DamageTrial.run(3, DamageTrial.MANY_SNAPSHOTS, trial -> {
            trial.data.add("node-1", 40);
            aChangedBitInTheLeadersRowsFailsNoRequest(trial);
            aKilledNodeWithSeveralDamagedFilesComesBack(trial);
        });
    }

    private static void aChangedBitInTheLeadersRowsFailsNoRequest(DamageTrial trial) throws IOException, InterruptedException {
        RatedWork work = trial.ratedWork();
        String leader = trial.leader();
        try (ConstantRateClient client = new ConstantRateClient(
                REQUESTS_PER_SECOND, trial.cloud.ids().stream().flatMap(id -> work.operationsAt(id).stream()).toList())) {
            client.awaitSuccesses(2);
            List<DamagedFile> damaged = new ArrayList<>();
            long beganNanos = System.nanoTime();
            trial.await(leader + " tells of the damage", () -> {
                boolean noticed = !trial.loggedAlarms(leader).isEmpty();
                // A compaction may have replaced the file that it had read before.
                if (!noticed && (damaged.isEmpty() || !damaged.getLast().lingers())) {
                    damaged.add(trial.changeBit(leader, DamageTrial.ROWS));
                }
                return noticed;
            });
            trial.await("there are three sound copies", () -> trial.isSound(damaged, 0));
            System.out.printf(Locale.ROOT, "from a changed bit to three sound copies: %.1f s%n",
                    (System.nanoTime() - beganNanos) / 1e9);
            client.awaitSuccesses(2);
            ConstantRateClient.Report report = client.finish();
            System.out.println(report);
            assertEquals(Map.of(), report.refused());
        }
        assertEquals(Broken.NOTHING, work.broken());
        trial.assertNothingIsMissing();
    }

    private static void aKilledNodeWithSeveralDamagedFilesComesBack(DamageTrial trial) throws IOException {
        String node = trial.cloud.ids().get(trial.random.nextInt(3));
        trial.data.add(node, 5);
        trial.cloud.kill(List.of(node));
        List<DamagedFile.Case> cases = new ArrayList<>(DamagedFile.cases(trial.cloud.data(node), "(store|chunks)/.*"));
        Collections.shuffle(cases, trial.random);
        List<DamagedFile> damaged = DamagedFile.inflict(trial.cloud.data(node), DamagedFile.independent(cases), trial.random);
        long sinceMillis = System.currentTimeMillis();
        trial.cloud.start(node);
        trial.await("there are three sound copies after " + damaged,
                () -> !trial.cloud.runs(node) || trial.isSound(damaged, sinceMillis));
        assertTrue(trial.cloud.runs(node), trial.cloud.console(node));
        trial.assertNothingIsMissing();
    }
}
