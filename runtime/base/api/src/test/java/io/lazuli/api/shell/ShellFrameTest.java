package io.lazuli.api.shell;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.testsupport.TestSeed;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ShellFrameTest {

    @Test
    void framesKeepTheirBytes() {
        Map.of("00", new ShellFrame.Input(new byte[0]), "01ff", new ShellFrame.Output(false, new byte[] {-1}),
                "0200", new ShellFrame.Output(true, new byte[1]), "03", new ShellFrame.Ack(),
                "04ffff0018", new ShellFrame.Resize(65_535, 24), "05", new ShellFrame.Heartbeat(),
                "06c3a4", new ShellFrame.Waiting("ä"), "07", new ShellFrame.Started(),
                "08000000ff78", ShellFrame.Exit.failed("x")).forEach((hex, frame) -> {
                    assertEquals(hex, HexFormat.of().formatHex(frame.encode()));
                    assertArrayEquals(frame.encode(), ShellFrame.decode(frame.encode()).orElseThrow().encode());
                });
    }

    @Test
    void anyMessageIsAFrameOfItsTypeOrNone() {
        Random random = new Random(TestSeed.get());
        for (int i = 0; i < 20_000; i++) {
            byte[] message = new byte[random.nextInt(8)];
            random.nextBytes(message);
            ShellFrame.decode(message).ifPresent(frame -> assertEquals(message[0], frame.encode()[0]));
        }
        assertEquals(Optional.empty(), ShellFrame.decode(new byte[2 + ShellFrame.MAX_DATA_BYTES]));
    }
}
