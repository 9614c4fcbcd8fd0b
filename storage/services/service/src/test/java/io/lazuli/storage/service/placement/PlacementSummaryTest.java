package io.lazuli.storage.service.placement;

import static io.lazuli.storage.service.placement.ReportedCloud.GIB;
import static io.lazuli.storage.service.placement.ReportedCloud.VERSION;
import static io.lazuli.storage.service.placement.ReportedCloud.disk;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.api.storage.PlacementApi.Concern;
import io.lazuli.api.storage.PlacementApi.Move;
import io.lazuli.api.storage.PlacementApi.Placement;
import io.lazuli.service.Samples;
import io.lazuli.storage.chunk.DiskStatus;
import io.lazuli.storage.chunk.SlotStatus.Progress;
import io.lazuli.storage.chunk.placement.SlotMember;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class PlacementSummaryTest {

    private static final Progress STILL = new Progress(2, 200, 0, 0);

    private final ReportedCloud cloud = new ReportedCloud(4, 30);

    @Test
    void theWarningComesBeforeTheRoomIsTooSmallToRepairTheLargestNode() {
        assertEquals(List.of(), cloud.summary().concerns());
        assertEquals(93, cloud.summary().roomBytes() / GIB);
        assertOnlyConcern(new ReportedCloud(4, 66), "after 12.0 GiB more of blobs there is no room to repair");
        assertOnlyConcern(new ReportedCloud(4, 90), "holds 20.0 GiB of blobs too much");
        assertEquals(List.of(), new ReportedCloud(3, 90).summary().concerns());
    }

    @Test
    void anAbsentHolderIsNamedWithItsRemedyAndRaisesNoAlarmAboutRoom() {
        assertFalse(cloud.silent(4).summary().complete());
        assertEquals(40 * GIB, cloud.summary().storedBytes());
        assertOnlyConcern(new ReportedCloud(5, 60).silent(5), "Start n5 again, or, if its data are lost: lazuli node replace n5");
        assertOnlyConcern(new ReportedCloud(3, 1).silent(3).state(3, SlotMember.State.LOST), "Start another storage node");
    }

    @Test
    void anOutdatedSurveyIsNotComplete() {
        assertFalse(cloud.fetching(1, VERSION - 1, Progress.NONE, Progress.NONE).summary().complete());
    }

    @Test
    void rebalancingIsCompleteAndNoConcernEvenIfItStandsStill() {
        Placement placement = cloud.fetching(1, VERSION, Progress.NONE, STILL).summary();
        assertTrue(placement.complete());
        assertEquals(List.of(), placement.concerns());
        assertEquals(List.of("rebalance"), placement.moves().stream().map(Move::kind).toList());
    }

    @Test
    void aRepairTakesAsLongAsItsSlowestNode() {
        cloud.silent(4).state(4, SlotMember.State.LOST).fetching(1, VERSION, new Progress(1, 100, 50, 10), STILL)
                .fetching(2, VERSION, new Progress(9, 900, 50, 10), Progress.NONE);
        assertEquals(new Move("repair", null, null, 100, 1_000, 20, 90L, null), cloud.summary().moves().getFirst());
        assertEquals("the repair goes first", cloud.summary().moves().getLast().stalledBy());
        assertFalse(cloud.summary().complete());
        assertOnlyConcern(cloud, "n4 is gone and given up");
    }

    @Test
    void aRepairThatStandsStillSaysWhy() {
        assertOnlyConcern(new ReportedCloud(3, 100).fetching(2, VERSION, STILL, Progress.NONE), "there is no room on n2");
        assertEquals("there is no answer from n4",
                cloud.silent(4).fetching(2, VERSION, STILL, Progress.NONE).summary().moves().getFirst().stalledBy());
    }

    @Test
    void aRemovalIsNotShownAsRebalancingToo() {
        cloud.state(4, SlotMember.State.LEAVING).fetching(1, VERSION, Progress.NONE, new Progress(9, 30 * GIB, 0, GIB));
        assertEquals(List.of(new Move("removal", "n4", null, 0, 30 * GIB, GIB, 30L, null)), cloud.summary().moves());
    }

    @Test
    void slowAndOfflineDisksAreNamed() {
        ReportedCloud one = new ReportedCloud(1, 0);
        assertOnlyConcern(one.disks(1, disk("/a", DiskStatus.State.IN_USE, "slow", 0)), "/a of n1 has a problem: slow");
        assertOnlyConcern(one.disks(1, disk("/a", DiskStatus.State.OFFLINE, "it hangs", 0)), "/a of n1 is offline: it hangs");
    }

    @Test
    void anEmptyingGetsItsRateFromTwoReportsAndStandsStillWithoutProgress() {
        EmptyingRates rates = new EmptyingRates();
        assertEquals(new Move("emptying", "n1", "/b", 0, 90 * GIB, 0, null, null), emptying(rates, 90, 0));
        assertEquals(new Move("emptying", "n1", "/b", 30 * GIB, 60 * GIB, GIB, 60L, null), emptying(rates, 60, 30));
        assertNotNull(emptying(rates, 60, 60).stalledBy());
    }

    @Test
    void everyMetricOfTheAlertsAndTheDashboardIsReported() throws IOException {
        Map<String, Double> sums = new HashMap<>();
        PlacementSamples.add(new Samples() {
            @Override
            public void gauge(String name, String help, double value, String... labels) {
                sums.merge(name.replace('.', '_'), value, Double::sum);
            }

            @Override
            public void counter(String name, String help, double total, String... labels) {
                gauge(name + ".total", help, total, labels);
            }
        }, cloud.fetching(1, VERSION, STILL, Progress.NONE).summary());
        assertEquals(1, sums.get("lazuli_placement_move_stalled"));
        for (String file : List.of("alerts.yml", "dashboard.json")) {
            List<String> named = Pattern.compile("lazuli_placement_\\w+")
                    .matcher(Files.readString(Path.of("../../../conf/monitoring", file)))
                    .results().map(MatchResult::group).toList();
            assertTrue(!named.isEmpty() && sums.keySet().containsAll(named), named::toString);
        }
    }

    private Move emptying(EmptyingRates rates, long usedGib, long atSeconds) {
        cloud.disks(1, disk("/a", DiskStatus.State.IN_USE, "", 0), disk("/b", DiskStatus.State.EMPTYING, "", usedGib));
        return rates.observe(cloud.report(), TimeUnit.SECONDS.toNanos(atSeconds)).getFirst();
    }

    private static void assertOnlyConcern(ReportedCloud cloud, String words) {
        List<String> sentences = cloud.summary().concerns().stream().map(Concern::sentence).toList();
        assertTrue(sentences.size() == 1 && sentences.getFirst().contains(words), sentences::toString);
    }
}
