package io.lazuli.storage.chunk.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class HedgeDelayTest {

    private final HedgeDelay delay = new HedgeDelay(250, 15_000);

    @Test
    void aNewWriterGoesByTheSettingAndTheFirstCopy() {
        assertEquals(250, delay.millis(5));
        assertEquals(800, delay.millis(400));
    }

    @Test
    void aWriterWhoseLinkIsFullTakesNoNodeForSlowUntilTheLoadEnds() {
        observeInTurn(300, 500, 900);
        assertEquals(1_500, delay.millis(5));

        observeInTurn(10);
        assertEquals(250, delay.millis(5));
    }

    @Test
    void twoSlowNodesOfFourArePassedOverAsEarlyAsEver() {
        observeInTurn(10, 2_000, 10, 2_000);

        assertEquals(250, delay.millis(5));
    }

    @Test
    void anEarlierOverloadLeavesTimeToPassOverNodesThatHang() {
        observeInTurn(9_000);

        assertEquals(2_500, delay.millis(5));
    }

    private void observeInTurn(long... latenciesMillis) {
        for (int i = 0; i < HedgeDelay.WINDOW_SAMPLES; i++) {
            delay.observe(latenciesMillis[i % latenciesMillis.length]);
        }
    }
}
