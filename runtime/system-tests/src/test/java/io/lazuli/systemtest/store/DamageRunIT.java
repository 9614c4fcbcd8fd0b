package io.lazuli.systemtest.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.systemtest.load.Broken;
import io.lazuli.systemtest.load.ConstantRateClient;
import io.lazuli.systemtest.load.RatedWork;
import io.lazuli.systemtest.store.DamagedFile.Case;
import io.lazuli.systemtest.store.DamagedFile.Damage;
import io.lazuli.testing.process.MachineCloud;
import io.lazuli.testing.process.PowerDisk;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.LongForm;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Goes on from {@link DamagedDiskIT}: lost logs and a power cut of a lone node. The long form adds each damage of each kind of
 * file, an old disk, and power cuts of three nodes.
 *
 * <p>{@code -Dlazuli.fault.files=REGEX} chooses kinds of files, such as {@code chunks/.*}.
 * {@code -Dlazuli.fault.powerCuts} is 20, and 1 in the short form.
 */
@Tag(Area.PROMISES)
class DamageRunIT {

    private static final String FILES = System.getProperty("lazuli.fault.files", ".*");
    private static final int POWER_CUTS = Integer.getInteger("lazuli.fault.powerCuts", LongForm.choose(1, 20));
    private static final int REQUESTS_PER_SECOND = LongForm.choose(21, 63);
    /** For so long a lone node may mend itself. After that it must have named what it lacks. */
    private static final Duration LONE_PATIENCE = DamageTrial.PATIENCE.dividedBy(3);
    private static final String LONE = "node-1";
    private static final String FAILED = "FAILED: ";

    private final Map<String, String> outcomes = new TreeMap<>();

    @Test
    @Tag("long")
    void aReplicaWithAShortenedLogHelpsNobodyToAMajority() throws Exception {
        DamageTrial.run(3, "", trial -> {
            trial.data.putMessages("node-1", 25);
            trial.cloud.kill(List.of("node-3"));
            trial.data.putMessages("node-1", 80);
            trial.cloud.kill(List.of("node-1", "node-2"));
            trial.changeBit("node-2", DamageTrial.RAFT_LOG);
            trial.cloud.start("node-2");
            trial.cloud.start("node-3");
            trial.await("node-2 tells of the damage, and node-3 answers",
                    () -> !trial.alarms("node-2").isEmpty() && trial.cloud.status("node-3").isPresent());
            trial.cloud.start("node-1");
            trial.await("there are three sound copies", () -> trial.isSound(List.of(), 0));
            trial.assertNothingIsMissing();
        });
    }

    @Test
    void aLoneNodeWhoseLogsWereDeletedRefusesAfterAKillAndAfterAStop() throws Exception {
        DamageTrial.run(1, "", trial -> {
            trial.data.putMessages(LONE, 100);
            trial.cloud.kill(List.of(LONE));
            trial.cloud.saveDisk(LONE);
            assertRefusesWithoutLogs(trial);
            trial.cloud.restoreDisk(LONE);
            trial.cloud.start(LONE);
            trial.await("the node serves", trial.cloud::isWhole);
            trial.data.putMessages(LONE, 10);
            trial.cloud.stop(LONE);
            assertRefusesWithoutLogs(trial);
        });
    }

    private static void assertRefusesWithoutLogs(DamageTrial trial) throws IOException {
        Path data = trial.cloud.data(LONE);
        for (Case one : DamagedFile.cases(data, ".*\\.log")) {
            for (Path file : DamagedFile.files(data, one.kind())) {
                Files.delete(file);
            }
        }
        String refusal = trial.refusalOf(LONE);
        assertTrue(refusal.contains("raft/log") && refusal.contains("lazuli recover"), refusal);
    }

    @Test
    @Tag("long")
    void writesThatAMajorityHasForgottenAreKeptAndNeverServed() throws Exception {
        DamageTrial.run(3, "", trial -> {
            MachineCloud cloud = trial.cloud;
            trial.data.putMessages("node-1", 100);
            cloud.kill(List.of("node-3"));
            cloud.pause("node-2");
            cloud.saveDisk("node-2");
            cloud.resume("node-2");
            trial.data.putMessages("node-1", 25);
            cloud.kill(List.of("node-1", "node-2"));
            cloud.restoreDisk("node-2");
            cloud.start("node-2");
            cloud.start("node-3");
            trial.await("the two serve what they have", () -> trial.data.missing("node-2").toString().contains("the queue has"));
            List<String> forgotten = trial.data.missing("node-2");
            cloud.start("node-1");
            trial.await("node-1 has a new replica and tells of the old one",
                    () -> trial.alarms("node-1").toString().contains("diverged") && cloud.isWhole());
            assertTrue(trial.setAside("node-1").toString().contains("diverged-"), trial.setAside("node-1").toString());
            for (String id : cloud.ids()) {
                cloud.kill(List.of(id));
                String other = id.equals("node-1") ? "node-2" : "node-1";
                trial.await("the queue is the same without " + id, () -> trial.data.missing(other).equals(forgotten));
                cloud.start(id);
                trial.await("the cloud is whole", cloud::isWhole);
            }
        });
    }

    @Test
    @Tag("long")
    void aLoneNodeServesAllOrNamesTheFile() throws Exception {
        DamageTrial.run(1, DamageTrial.MANY_SNAPSHOTS, trial -> {
            List<Case> cases = casesAfterAKill(trial, LONE);
            trial.cloud.saveDisk(LONE);
            while (!cases.isEmpty()) {
                trial.cloud.restoreDisk(LONE);
                cases.removeAll(tryAlone(trial, DamagedFile.independent(cases)));
            }
            assertOutcomes("one node");
        });
    }

    /** Returns the cases that have an outcome now. A file that is named hides what the others would have done. */
    private List<Case> tryAlone(DamageTrial trial, List<Case> cases) throws IOException {
        MachineCloud cloud = trial.cloud;
        List<DamagedFile> damaged = DamagedFile.inflict(cloud.data(LONE), cases, trial.random);
        int printed = cloud.console(LONE).length();
        cloud.start(LONE);
        boolean settled = DamageTrial.within(
                LONE_PATIENCE, () -> !cloud.runs(LONE) || (cloud.isWhole() && trial.data.missing(LONE).isEmpty()));
        boolean runs = cloud.runs(LONE);
        String said = runs ? trial.alarms(LONE).toString() : cloud.console(LONE).substring(printed);
        cloud.kill(List.of(LONE));
        if (runs && settled) {
            return note(cases, "serves all data");
        }
        List<Case> named = damaged.stream().filter(file -> file.isNamedIn(said)).map(DamagedFile::what).toList();
        if (named.size() == 1) {
            return note(named, runs ? "serves what is sound, names the file" : "refuses, names the file");
        }
        if (cases.size() == 1) {
            return note(cases, FAILED + (runs ? "lacks data, and warns of " : "ends with ") + said);
        }
        for (Case one : named.isEmpty() ? cases : named) {
            cloud.restoreDisk(LONE);
            tryAlone(trial, List.of(one));
        }
        return named.isEmpty() ? cases : named;
    }

    @Test
    @Tag("long")
    void threeNodesAlwaysEndWithAllDataAndThreeCopies() throws Exception {
        DamageTrial.run(3, DamageTrial.MANY_SNAPSHOTS, trial -> {
            String node = trial.cloud.ids().get(trial.random.nextInt(3));
            List<Case> cases = casesAfterAKill(trial, node);
            while (!cases.isEmpty()) {
                cases.removeAll(tryAmongThree(trial, node, DamagedFile.independent(cases)));
                trial.data.add(node, 20);
                trial.cloud.kill(List.of(node));
            }
            assertOutcomes("one of three nodes");
        });
    }

    private List<Case> tryAmongThree(DamageTrial trial, String node, List<Case> cases) throws IOException {
        MachineCloud cloud = trial.cloud;
        List<DamagedFile> damaged = DamagedFile.inflict(cloud.data(node), cases, trial.random);
        List<Case> tried = damaged.stream().map(DamagedFile::what).toList();
        note(cases.stream().filter(one -> !tried.contains(one)).toList(), "not tried: there was no such file");
        int printed = cloud.console(node).length();
        long sinceMillis = System.currentTimeMillis();
        cloud.start(node);
        boolean settled =
                DamageTrial.within(DamageTrial.PATIENCE, () -> !cloud.runs(node) || trial.isSound(damaged, sinceMillis));
        if (settled && cloud.runs(node)) {
            note(tried, "three copies after " + (System.currentTimeMillis() - sinceMillis) / 1000 + " s");
        } else {
            note(tried, FAILED + damaged + ": " + trial.alarms(node) + cloud.console(node).substring(printed));
            cloud.kill(List.of(node));
            cloud.replaceDisk(node);
            cloud.start(node);
            trial.await("a new disk is filled", () -> trial.isSound(List.of(), sinceMillis));
        }
        trial.assertNothingIsMissing();
        return cases;
    }

    /** The node has been stopped once, so that all its databases have tables, and has written more since. */
    private static List<Case> casesAfterAKill(DamageTrial trial, String node) throws IOException {
        trial.data.add(node, 40);
        trial.cloud.stop(node);
        trial.cloud.start(node);
        trial.await("the cloud is whole", trial.cloud::isWhole);
        trial.data.add(node, 25);
        trial.cloud.kill(List.of(node));
        return new ArrayList<>(DamagedFile.cases(trial.cloud.data(node), FILES));
    }

    private List<Case> note(List<Case> cases, String outcome) {
        for (Case one : cases) {
            outcomes.put(one.toString(), outcome);
            System.out.println(one + ": " + outcome);
        }
        return cases;
    }

    private void assertOutcomes(String title) {
        System.out.println("| " + title + ": file and damage | outcome |\n|---|---|");
        outcomes.forEach((one, outcome) ->
                System.out.println("| " + one + " | " + outcome.lines().findFirst().orElseThrow() + " |"));
        assertTrue(outcomes.size() >= Damage.values().length, "no kind of file matches " + FILES);
        assertEquals(List.of(), outcomes.keySet().stream().filter(one -> outcomes.get(one).startsWith(FAILED)).toList());
    }

    @Test
    @Needs(Prerequisite.LOOP_DEVICES)
    void powerCutsLoseNoWriteAndRaiseNoAlarm() throws Exception {
        DamageTrial.run(LongForm.choose(1, 3), DamageTrial.MANY_SNAPSHOTS, Optional.of(PowerDisk.mount()), trial -> {
            RatedWork work = trial.ratedWork();
            for (int cut = 1; cut <= POWER_CUTS; cut++) {
                cutPowerUnderLoad(trial, work);
                for (String id : trial.cloud.ids()) {
                    assertEquals(List.of(), trial.alarms(id), id);
                    assertEquals(List.of(), trial.loggedAlarms(id), id);
                    assertEquals(List.of(), trial.setAside(id), id);
                }
                trial.assertNothingIsMissing();
                System.out.println("power cut " + cut + " of " + POWER_CUTS + ": no alarm");
            }
            assertEquals(Broken.NOTHING, work.broken());
        });
    }

    private static void cutPowerUnderLoad(DamageTrial trial, RatedWork work) throws IOException, InterruptedException {
        MachineCloud cloud = trial.cloud;
        Path unsynced = cloud.data("node-1").resolveSibling("unsynced-" + trial.random.nextLong());
        try (ConstantRateClient client = new ConstantRateClient(
                REQUESTS_PER_SECOND, cloud.ids().stream().flatMap(id -> work.operationsAt(id).stream()).toList())) {
            client.awaitSuccesses(1);
            trial.data.add("node-1", 1 + trial.random.nextInt(20));
            Files.writeString(unsynced, "never synced");
            cloud.cutPower();
            client.finish();
        }
        System.out.println("unsynced data were " + (unsynced.toFile().length() == 0 ? "lost" : "written back in time"));
        for (String id : cloud.ids()) {
            cloud.start(id);
        }
        trial.await("the cloud is whole", cloud::isWhole);
    }
}
