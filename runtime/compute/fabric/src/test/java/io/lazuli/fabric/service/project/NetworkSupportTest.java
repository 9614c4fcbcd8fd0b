package io.lazuli.fabric.service.project;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.api.network.NetworkApi;
import io.lazuli.fabric.api.FabricException;
import io.lazuli.fabric.api.Quotas;
import io.lazuli.fabric.project.ProjectEntry;
import io.lazuli.fabric.project.ProjectTable;
import io.lazuli.fabric.service.project.NetworkSupport.Verdict;
import io.lazuli.kernel.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** What follows from the answers of compute nodes. */
class NetworkSupportTest {

    private static final NodeId ONE = new NodeId("one");
    private static final NodeId TWO = new NodeId("two");

    @Test
    void oneAbleNodeIsEnoughAndSilenceIsATemporaryObstacle() {
        assertEquals(Verdict.NO_OBJECTION, verdict(Map.of(ONE, "")));
        assertEquals(1, verdict(Map.of(ONE, "", TWO, "no nft")).required("blue").warnings().size());
        assertTrue(verdict(Map.of(ONE, "no nft", TWO, "no nft")).obstacle().orElseThrow().endsWith("no nft"));
        Verdict silence = verdict(Map.of(ONE, "no nft"));
        assertTrue(silence.obstacle().orElseThrow().startsWith("two has not told"));
        assertTrue(assertThrows(FabricException.class, () -> silence.required("blue")).isTemporary());
    }

    @Test
    void aProjectFallsBackToTheSharedNetworkOnlyWhenAllNodesHaveAnswered() {
        Verdict unable = verdict(Map.of(ONE, "no nft", TWO, "no nft"));
        assertEquals(unable, unable.settled("blue"));
        FabricException late = assertThrows(FabricException.class, () -> verdict(Map.of(ONE, "no nft")).settled("blue"));
        assertTrue(late.isTemporary() && late.getMessage().contains("--no-network"), late.getMessage());
    }

    @Test
    void earlierWaitsOfARequestShortenTheTrial() {
        assertEquals(Duration.ofSeconds(8), NetworkSupport.trialTimeout(Duration.ofSeconds(15)));
        assertTrue(NetworkSupport.trialTimeout(Duration.ofMinutes(1)).isPositive());
    }

    @Test
    void theDoctorFindsFaultsOnlyWhereAProjectHasItsOwnNetwork() {
        ProjectEntry blue = ProjectEntry.open("blue", "blue", true, Quotas.NONE, 1);

        assertEquals(List.of(), examined(blue).faults());
        assertEquals(2, examined(blue).notes().size());
        assertEquals(2, examined(blue.withNetwork(true)).faults().size());
        assertEquals(List.of(), examined(blue.withNetwork(true)).notes());
    }

    private static Verdict verdict(Map<NodeId, String> answers) {
        return Verdict.of(List.of(ONE, TWO), new TreeMap<>(answers));
    }

    private static NetworkApi.Examined examined(ProjectEntry project) {
        return NetworkFindings.of(
                ProjectTable.INITIAL.added(project), List.of(), new TreeMap<>(Map.of(ONE, "no nft")), Optional.of("use TLS"));
    }
}
