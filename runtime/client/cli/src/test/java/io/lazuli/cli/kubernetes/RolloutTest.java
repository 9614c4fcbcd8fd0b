package io.lazuli.cli.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Console;
import java.io.OutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The test plays Kubernetes and a cloud with one Raft group. A deleted pod gets one phase further at each look. */
class RolloutTest {

    private static final Duration PATIENT = Duration.ofMinutes(2);

    /** From {@code REBUILDING} on, Kubernetes takes the pod for ready. */
    private enum Phase { DOWN, REBUILDING, BEHIND, WHOLE }

    private static final class Member {
        private final String name;
        private String machine;
        private Phase phase = Phase.WHOLE;
        private String revision = "old";
        private boolean stuck;

        Member(int ordinal) {
            name = "lazuli-" + ordinal;
            machine = "machine-" + ordinal;
        }
    }

    private final List<Member> members = new ArrayList<>(List.of(new Member(0), new Member(1), new Member(2)));
    private final List<String> deleted = new ArrayList<>();
    private int looksUntilObserved;
    private int failingQuestions;
    private boolean newVersionFails;
    private boolean cordoned;
    private boolean locked;
    /** Null for a version without databases. */
    private String databases;
    /** Null for a version without slots. */
    private String placement;

    @Test
    void eachPodStopsOnlyWhenTheReplicaOfTheLastHasCaughtUp() {
        looksUntilObserved = 3;
        failingQuestions = 2;
        assertEquals(List.of("lazuli-2", "lazuli-1", "lazuli-0"), rollout(null, PATIENT));
        assertTrue(members.stream().allMatch(member -> member.phase == Phase.WHOLE));
        assertFalse(locked);
        assertEquals(List.of(), rollout(null, PATIENT));
    }

    @Test
    void noOtherPodStopsWhileOneIsDownOrBehind() {
        members.getFirst().revision = "new";
        members.getFirst().stuck = true;
        for (Phase phase : List.of(Phase.DOWN, Phase.REBUILDING, Phase.BEHIND)) {
            members.getFirst().phase = phase;
            assertRefused(null, phase == Phase.REBUILDING ? "2 of 3 copies" : "at lazuli-0:26000 has not caught up");
        }
        assertEquals(List.of(), deleted);
        assertFalse(locked);
    }

    @Test
    void aVersionThatDoesNotStartCostsOnePodWhichIsTheFirstToGetTheNext() {
        members.get(2).revision = "new";
        newVersionFails = true;
        assertRefused(null, "lazuli-1 is not ready");
        assertEquals(List.of("lazuli-1"), deleted);

        newVersionFails = false;
        members.forEach(member -> member.revision = "old");
        assertEquals(List.of("lazuli-1", "lazuli-2", "lazuli-0"), rollout(null, PATIENT));
    }

    @Test
    void onlyThePodWithTheBrokenCopyStopsWhileADatabaseIsDegraded() {
        databases = """
                {"databases": [{"name": "shop", "state": "degraded", "copies": [{"node": "lazuli-0", "role": "primary"},
                  {"node": "lazuli-1", "role": "failed"}, {"node": "lazuli-2", "role": "standby"}]}]}""";
        assertRefused(null, "the database shop is degraded and may need lazuli-2");
        assertEquals(List.of("lazuli-1"), deleted);

        databases = databases.replace("degraded", "ready").replace("failed", "standby");
        assertEquals(List.of("lazuli-2", "lazuli-0"), rollout(null, PATIENT));
    }

    @Test
    void missingChunksHoldUpARolloutButRebalancingDoesNot() {
        members.getFirst().revision = "new";
        String holder = """
                {"tableVersion": 2, "moves": [{"kind": "rebalance", "pendingBytes": 9}], "members": [{"node": "lazuli-0",
                  "state": "active", "slots": 9, "surplusChunks": 9, "answered": %b, "surveyed": %b, "missingChunks": %d}]}""";
        placement = "{}";
        assertRefused(null, "the copies of blobs are not known yet");
        placement = holder.formatted(false, false, 0);
        assertRefused(null, "lazuli-0 holds chunks and does not answer");
        placement = holder.formatted(true, false, 0);
        assertRefused(null, "lazuli-0 has not compared its chunks yet");
        placement = holder.formatted(true, true, 4);
        assertRefused(null, "lazuli-0 lacks 4 of its chunks");
        placement = holder.formatted(true, true, 0);
        assertEquals(List.of("lazuli-2", "lazuli-1"), rollout(null, PATIENT));
    }

    @Test
    void aGroupOfTwoLosesNoReplica() {
        members.removeLast();
        assertRefused(null, "group 0 has no majority without lazuli-1");
    }

    @Test
    void thePodsOfACordonedMachineLeaveOneAfterTheOther() {
        members.get(2).machine = "machine-0";
        assertRefused("machine-0", "kubectl cordon machine-0");
        cordoned = true;
        assertEquals(List.of("lazuli-2", "lazuli-0"), rollout("machine-0", PATIENT));
    }

    @Test
    void aSecondRolloutIsRefusedAndLeavesTheLockAlone() {
        locked = true;
        assertRefused(null, "another rollout runs");
        assertTrue(locked);
    }

    @Test
    void aProgramsOutputIsReturnedAndItsFailureIsTold() {
        Kubectl shell = Kubectl.of(List.of("sh", "-c"));
        assertEquals("{}\n", shell.run("echo {}; echo a warning >&2"));
        String said = assertThrows(CliException.class, () -> shell.run("echo Forbidden >&2; exit 1")).getMessage();
        assertTrue(said.endsWith("has failed: Forbidden"), said);
    }

    private void assertRefused(String machine, String reason) {
        String said = assertThrows(CliException.class, () -> rollout(machine, Duration.ZERO)).getMessage();
        assertTrue(said.contains(reason), said);
    }

    private List<String> rollout(String machine, Duration timeout) {
        PrintStream nowhere = new PrintStream(OutputStream.nullOutputStream(), false, UTF_8);
        Console console = new Console(nowhere, nowhere, false, 80);
        return new Rollout(this::kubectl, console, Optional.ofNullable(machine), timeout, Duration.ZERO).run();
    }

    private String kubectl(String... arguments) {
        return switch (arguments[0].equals("exec") ? "exec" : arguments[0] + " " + arguments[1]) {
            case "exec" -> List.of(arguments).contains("database") ? databases : status();
            case "get statefulsets,pods" -> list();
            case "get node" -> "{\"spec\": {\"unschedulable\": " + cordoned + "}}";
            case "delete pod" -> delete(arguments[2]);
            case "create configmap" -> lock(true);
            case "delete configmap" -> lock(false);
            default -> throw new AssertionError(List.of(arguments));
        };
    }

    private String lock(boolean wanted) {
        if (locked == wanted) {
            throw new CliException("refused by the API server");
        }
        locked = wanted;
        return "";
    }

    private String delete(String name) {
        assertTrue(locked);
        for (Member member : members) {
            if (member.name.equals(name)) {
                member.phase = Phase.DOWN;
                member.revision = "new";
                member.machine = "another";
                member.stuck = newVersionFails;
            } else {
                assertEquals(Phase.WHOLE, member.phase, name + " was deleted beside " + member.name);
            }
        }
        deleted.add(name);
        return "";
    }

    private String list() {
        members.stream().filter(member -> !member.stuck && member.phase != Phase.WHOLE)
                .forEach(member -> member.phase = Phase.values()[member.phase.ordinal() + 1]);
        boolean observed = --looksUntilObserved < 0;
        return """
                {"items": [{"kind": "StatefulSet", "metadata": {"name": "lazuli", "generation": 2}, "spec": {"replicas": %d},
                  "status": {"observedGeneration": %d, "updateRevision": "%s"}}, %s]}"""
                .formatted(members.size(), observed ? 2 : 1, observed ? "new" : "old", join(members.stream(), member -> """
                        {"kind": "Pod", "spec": {"nodeName": "%s"}, "status": {"conditions": [{"type": "Ready", "status": "%s"}]},
                         "metadata": {"name": "%s", "labels": {"controller-revision-hash": "%s"},
                           "ownerReferences": [{"name": "lazuli"}]}}"""
                        .formatted(member.machine, member.phase == Phase.DOWN ? "False" : "True", member.name, member.revision)));
    }

    private String status() {
        if (--failingQuestions >= 0) {
            throw new CliException("the pod does not answer");
        }
        String nodes = join(members.stream(), member -> """
                {"id": "%s", "state": "%s", "endpoints": {"%s": "x"}}"""
                .formatted(member.name, member.phase == Phase.DOWN ? "down" : "up", databases == null ? "admin" : "database"));
        String replicas = join(members.stream().filter(member -> member.phase != Phase.REBUILDING), member -> """
                {"node": "%s", "address": "%1$s:26000", "alive": %b, "lagEntries": %d}""".formatted(
                member.name, member.phase != Phase.DOWN, Obstacles.MAX_LAG_ENTRIES + (member.phase == Phase.BEHIND ? 1 : 0)));
        String problems = join(members.stream().filter(member -> member.phase == Phase.REBUILDING),
                member -> "\"group 0 has 2 of 3 copies\"");
        return """
                {"ready": true, "nodes": [%s], "groups": [{"group": 0, "leader": "a", "replicas": [%s]}], "problems": [%s],
                 "placement": %s}""".formatted(nodes, replicas, problems, placement);
    }

    private static String join(Stream<Member> some, Function<Member, String> json) {
        return some.map(json).collect(Collectors.joining(","));
    }
}
