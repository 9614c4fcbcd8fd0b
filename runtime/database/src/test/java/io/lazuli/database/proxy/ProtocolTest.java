package io.lazuli.database.proxy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.kernel.DatabasePorts;
import io.lazuli.testsupport.TestSeed;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ProtocolTest {

    private static final long SEED = TestSeed.get();

    private final Random random = new Random(SEED);
    private final Conversation conversation = new Conversation();

    @Test
    void messagesAreFoundHoweverTheyAreCut() {
        ByteBuf stream = Unpooled.buffer();
        Set<Integer> boundaries = new HashSet<>();
        List<Character> sent = new ArrayList<>();
        for (int i = 0; i < 2_000; i++) {
            sent.add((char) random.nextInt(256));
            stream.writeBytes(new Message(sent.getLast(), text(1 << random.nextInt(11))).encode());
            boundaries.add(stream.writerIndex());
        }
        List<Character> found = new ArrayList<>();
        MessageScanner scanner = new MessageScanner((type, lastByte) -> found.add(type));
        while (stream.isReadable()) {
            assertTrue(scanner.scan(stream.readSlice(Math.min(stream.readableBytes(), 1 + random.nextInt(40)))));
            assertEquals(boundaries.contains(stream.readerIndex()), scanner.isBetweenMessages());
        }
        assertEquals(sent, found);
        assertFalse(scanner.scan(Unpooled.buffer().writeByte('Q').writeInt(random.nextInt(Integer.MIN_VALUE, Integer.BYTES))));
    }

    @Test
    void exactlyTheWellFormedStartupMessagesAreReadAndKeepTheirMeaning() {
        Pattern wellFormed = Pattern.compile("([^\0]+\0[^\0]*\0)*\0");
        for (int i = 0; i < 20_000; i++) {
            String body = text(14);
            Optional<Startup> read = Startup.parse(new Packet(ProxyFixture.VERSION + random.nextInt(3), body));
            assertEquals(wellFormed.matcher(body).matches(), read.isPresent(), body);
            assertEquals(read, read.flatMap(startup -> Startup.parse(startup.packetFor(DatabasePorts.WRITE))));
        }
    }

    /** Client and server take turns, and each letter is the type of a message. */
    @ParameterizedTest
    @ValueSource(strings = {"Q CZ", "PBEH 12C S Z", "BESBES 2CZ H 2CZ", "Q G ddc CZ", "PBES 12G ddcS CZ", "PBES 12G cH C S Z"})
    void aRequestIsOpenAndInDoubtUntilItsLastAnswer(String script) {
        String[] turns = script.split(" ", -1);
        for (int turn = 0; turn < turns.length; turn++) {
            MessageScanner side = turn % 2 == 0 ? conversation.client() : conversation.server();
            turns[turn].chars().forEach(type -> side.scan(new Message((char) type, "I").encode()));
            if (turn == 0) {
                conversation.cancelBegins();
                conversation.cancelHasArrived();
            }
            assertEquals(turn == turns.length - 1, conversation.isBetweenTransactions());
            assertEquals(turn < turns.length - 1, conversation.isInDoubt());
        }
    }

    private String text(int lengthBound) {
        return random.ints(random.nextInt(lengthBound), 0, 3).mapToObj(List.of("\0", "a", "é")::get)
                .collect(Collectors.joining());
    }
}
