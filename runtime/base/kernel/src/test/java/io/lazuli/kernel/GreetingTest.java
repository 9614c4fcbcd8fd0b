package io.lazuli.kernel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class GreetingTest {

    private static final FormatLevel LEVEL = new FormatLevel();
    private static final byte[] OURS = Greeting.encode("LZXX", "cloud", LEVEL, "node-1");

    @Test
    void isReadWhenItIsWholeWhateverFollows() {
        for (int length = 0; length < OURS.length; length++) {
            assertEquals(Optional.empty(), Greeting.decode("LZXX", "cloud", Arrays.copyOf(OURS, length)));
        }
        Greeting expected =
                new Greeting(FormatLevel.UNDERSTOOD, LEVEL.current(), "node-1", ByteBuffer.allocate(0), OURS.length);
        assertEquals(Optional.of(expected), Greeting.decode("LZXX", "cloud", Arrays.copyOf(OURS, OURS.length + 9)));
        assertEquals(Optional.empty(), expected.refusal(LEVEL));
    }

    @Test
    void whatAPortAddsIsHandedOn() {
        byte[] longer = Greeting.encode("LZXX", "cloud", LEVEL, "node-1", new byte[] {7, 8});
        assertEquals(ByteBuffer.wrap(new byte[] {7, 8}), Greeting.decode("LZXX", "cloud", longer).orElseThrow().added());
    }

    @Test
    void whatALaterVersionAddsIsSkipped() {
        byte[] longer = Arrays.copyOf(OURS, OURS.length + 3);
        longer[6] += 3;
        assertEquals(OURS.length + 3, Greeting.decode("LZXX", "cloud", longer).orElseThrow().lengthBytes());
    }

    @Test
    void strangersAreRefusedAtTheFirstByteThatDiffers() {
        refused("not a node's greeting", new byte[] {'G'});
        refused("first release", new byte[] {'L', 'Z', 'X', 'X', 1});
        refused("unknown form", new byte[] {'L', 'Z', 'X', 'X', 3});
        refused("of 65535 bytes", new byte[] {'L', 'Z', 'X', 'X', 2, -1, -1});
        refused("ends too early", new byte[] {'L', 'Z', 'X', 'X', 2, 0, 7, 0, 2, 0, 2, 0, 2, 9});
        refused("format levels", new byte[] {'L', 'Z', 'X', 'X', 2, 0, 6, 0, 2, 0, 1, 0, 2});
        refused("another cloud", Greeting.encode("LZXX", "clouds", LEVEL, "node-1"));
    }

    @Test
    void bothEndsSayWhyTheyCannotWorkTogether() {
        int level = LEVEL.current();
        String old = refusal(new FormatRange(1, level - 1), level - 1);
        assertTrue(old.startsWith("node node-1 understands the formats of level ") && old.contains("too old"), old);
        String young = refusal(new FormatRange(level + 1, level + 2), level + 1);
        assertTrue(young.contains("too new"), young);
        int next = FormatLevel.UNDERSTOOD.highest() + 1;
        String own = refusal(new FormatRange(level, next), next);
        assertTrue(own.startsWith("this node understands") && own.contains("too old"), own);
    }

    private static String refusal(FormatRange understood, int level) {
        return new Greeting(understood, level, "node-1", ByteBuffer.allocate(0), 0).refusal(LEVEL).orElseThrow();
    }

    private static void refused(String why, byte[] received) {
        IllegalArgumentException e =
                assertThrows(IllegalArgumentException.class, () -> Greeting.decode("LZXX", "cloud", received));
        assertTrue(e.getMessage().contains(why), e.getMessage());
    }
}
