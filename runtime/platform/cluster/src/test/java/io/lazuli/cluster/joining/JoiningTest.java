package io.lazuli.cluster.joining;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.cluster.joining.Joining.Order;
import io.lazuli.kernel.HostPort;
import java.util.List;
import org.junit.jupiter.api.Test;

class JoiningTest {

    private static final HostPort ONE = HostPort.parse("127.0.0.1:25520");
    private static final HostPort TWO = HostPort.parse("127.0.0.1:25620");
    private static final HostPort THREE = HostPort.parse("127.0.0.1:25720");

    @Test
    void aNodeWithNobodyToAskFormsACloud() {
        assertEquals(List.of(ONE), Joining.decide(ONE, Order.NONE, true, List.of(), List.of(), List.of()).seeds());
        assertEquals(List.of(ONE), Joining.decide(ONE, Order.NONE, true, List.of(), List.of(ONE), List.of(ONE)).seeds());
    }

    @Test
    void aNodeWithDataThatIsToldToFormAsksTheOthersFirst() {
        Joining told = Joining.decide(TWO, Order.FORM, true, List.of(ONE), List.of(), List.of(ONE, TWO));
        assertEquals(new Joining(List.of(ONE), false, true), told);
        assertEquals(List.of(TWO), Joining.decide(TWO, Order.FORM, true, List.of(), List.of(), List.of(TWO)).seeds());
    }

    @Test
    void aNewNodeNeverFormsWhereItWasToldToJoin() {
        assertEquals(List.of(TWO, THREE), Joining.decide(ONE, Order.NONE, true, List.of(TWO, THREE), List.of(), List.of())
                .seeds());
    }

    @Test
    void aMemberAsksAllThatItKnowsAndNeverFormsByItself() {
        List<HostPort> remembered = List.of(ONE, TWO, THREE);
        assertEquals(List.of(TWO, THREE), Joining.decide(ONE, Order.NONE, true, List.of(), List.of(), remembered).seeds());
        assertEquals(List.of(ONE, THREE), Joining.decide(TWO, Order.NONE, true, List.of(), List.of(), remembered).seeds());
        assertEquals(List.of(TWO, THREE), Joining.decide(ONE, Order.NONE, true, List.of(TWO), List.of(), remembered).seeds());
        assertEquals(new Joining(List.of(TWO, THREE), false), Joining.again(ONE, List.of(), List.of(), remembered));
    }

    @Test
    void aCloudIsFoundedByANodeWithoutDataThatHasNobodyToAsk() {
        assertTrue(Joining.decide(ONE, Order.NONE, false, List.of(), List.of(), List.of()).founds());
        assertTrue(Joining.decide(ONE, Order.NONE, false, List.of(), List.of(), List.of(ONE)).founds());
        assertTrue(Joining.decide(ONE, Order.FORM, false, List.of(), List.of(TWO, THREE), List.of()).founds());
        assertFalse(Joining.decide(ONE, Order.NONE, true, List.of(), List.of(), List.of()).founds());
        assertFalse(Joining.decide(ONE, Order.FORM, true, List.of(), List.of(), List.of()).founds());
    }

    @Test
    void anEmptyNodeThatKnowsOfOthersWaitsForThem() {
        assertEquals(new Joining(List.of(TWO), false), Joining.decide(ONE, Order.NONE, false, List.of(TWO), List.of(),
                List.of()));
        assertEquals(new Joining(List.of(TWO), false), Joining.decide(ONE, Order.NONE, false, List.of(), List.of(TWO),
                List.of()));
        assertEquals(new Joining(List.of(TWO), false), Joining.decide(ONE, Order.FORM, false, List.of(TWO), List.of(),
                List.of()));
        assertFalse(Joining.decide(ONE, Order.NONE, false, List.of(), List.of(), List.of(ONE, TWO)).founds());
        assertFalse(Joining.decide(ONE, Order.FORM, false, List.of(), List.of(), List.of(ONE, TWO)).founds());
    }

    @Test
    void aPersonMayFoundWhoeverIsKnown() {
        assertEquals(new Joining(List.of(ONE), true), Joining.decide(ONE, Order.FOUND, false, List.of(), List.of(TWO),
                List.of(ONE, THREE)));
    }

    @Test
    void aNodeWhoseClusterRefusedItStillKnowsWhomItWasToldToJoin() {
        assertEquals(new Joining(List.of(TWO), false), Joining.again(ONE, List.of(TWO), List.of(), List.of()));
    }

    @Test
    void anEmptyNodeNamesThoseItWaitsFor() {
        List<JoinTarget> named = List.of(JoinTarget.parse("node-3=" + THREE), JoinTarget.parse("node-2=" + TWO));
        assertEquals("node-1 has no data; waiting for node-2 or node-3",
                JoinTarget.waiting("node-1", List.of(TWO, THREE), named));
        assertEquals("node-1 has no data; waiting for " + TWO,
                JoinTarget.waiting("node-1", List.of(TWO), List.of(JoinTarget.parse("" + TWO))));
    }
}
