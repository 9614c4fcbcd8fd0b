package io.lazuli.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DialPacerTest {

    @Test
    void aBurstDialsAsAnswersComeOrTimePassesAndHoldsUpNoOtherClient() {
        DialPacer pacer = new DialPacer();
        EmbeddedChannel client = new EmbeddedChannel();
        client.freezeTime();
        List<Integer> dialed = new ArrayList<>();
        List<DialPacer.Turn> turns = IntStream.range(0, 20).mapToObj(i -> pacer.enter(client, () -> dialed.add(i))).toList();
        pacer.enter(new EmbeddedChannel(), () -> dialed.add(-1));
        turns.get(4).end();
        turns.get(0).end();
        assertEquals(List.of(0, 1, 2, 3, -1, 5), dialed);

        dialed.clear();
        client.advanceTimeBy(DialPacer.TURN_MILLIS, TimeUnit.MILLISECONDS);
        client.runPendingTasks();
        assertEquals(List.of(6, 7, 8, 9), dialed);
    }
}
