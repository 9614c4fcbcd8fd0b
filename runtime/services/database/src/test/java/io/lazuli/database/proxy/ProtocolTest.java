package io.lazuli.database.proxy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.database.model.Definition;
import io.lazuli.database.model.Topology.Route;
import io.lazuli.database.proxy.Conversation.Doubt;
import io.lazuli.kernel.ports.PortTable;
import io.lazuli.testsupport.TestSeed;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ProtocolTest {

    static final Message CANCELLED_WAIT =
            new Message(Message.NOTICE, "SWARNUNG\0C01000\0Mirgendwas\0Fsyncrep.c\0RSyncRepWaitForLSN\0\0");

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
            assertEquals(read, read.flatMap(startup -> Startup.parse(startup.packetFor(PortTable.DATABASE))));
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

    private void request(long millis) {
        conversation.scanRequests(ProxyFixture.QUERY.encode(), TimeUnit.MILLISECONDS.toNanos(millis));
    }

    private Doubt answer(long millis, Message message) {
        return conversation.scanAnswers(message.encode(), TimeUnit.MILLISECONDS.toNanos(millis)).orElseThrow();
    }

    @Test
    void theWarningOfACancelledWaitIsFoundHoweverItIsCutAndLastsUntilTheEndOfItsRequest() {
        for (int round = 0; round < 200; round++) {
            request(0);
            assertEquals(Doubt.NONE, answer(0, new Message('D', CANCELLED_WAIT.body())));
            assertEquals(Doubt.NONE, answer(0, new Message(Message.NOTICE, "MRSyncRepWaitForLSN\0RSyncRepWaitForLSNs\0\0")));
            ByteBuf notice = new Message(Message.NOTICE, text(9) + "\0" + CANCELLED_WAIT.body()).encode();
            Doubt last = Doubt.NONE;
            while (notice.isReadable()) {
                last = conversation.scanAnswers(notice.readSlice(1 + random.nextInt(notice.readableBytes())), 0).orElseThrow();
            }
            assertEquals(Doubt.CANCELLED, last);
            assertEquals(Doubt.CANCELLED, answer(0, ProxyFixture.COMMITTED));
            assertEquals(Doubt.CANCELLED, answer(0, ProxyFixture.IDLE));
        }
    }

    @Test
    void onlyWhatCanTellOfACommitIsInDoubtFrom100Milliseconds() {
        request(1_000);
        assertEquals(Doubt.NONE, answer(1_099, ProxyFixture.COMMITTED));
        assertEquals(Doubt.NONE, answer(1_100, new Message('D', "row")));
        for (char type : "CENZ".toCharArray()) {
            assertEquals(Doubt.SLOW, answer(1_100, new Message(type, "I")));
        }
        request(5_000);
        assertEquals(Doubt.NONE, answer(5_001, ProxyFixture.IDLE));
    }

    @Test
    void inAPipelineEachSlowRequestIsInDoubtAndAQuickOneDoesNotStaySo() {
        Deque<Long> openSince = new ArrayDeque<>();
        long millis = 0;
        for (int step = 0; step < 20_000; step++) {
            millis += random.nextInt(step < 10_000 ? 60 : 3);
            if (openSince.size() < 2 || (openSince.size() < 5 && random.nextBoolean())) {
                request(millis);
                openSince.add(millis);
            } else {
                boolean slow = millis - openSince.remove() >= 100;
                Doubt doubt = answer(millis, ProxyFixture.IDLE);
                assertTrue(slow ? doubt == Doubt.SLOW : step < 10_100 || doubt == Doubt.NONE, "step " + step);
            }
        }
    }

    @Test
    void onlyTheOwnerOfScratchDatabasesIsRoutedByItsLogin() {
        Map<String, Route> routes = Map.of("shop", new Route("1", 1, Optional.empty(), false, List.of(), true),
                "blog", new Route("2", 1, Optional.empty(), false, List.of(), false));
        Map.of("shop_a", "shop", "shop_b", "shop", "shop_c", "other", "shop.app.a", "other", "blog_a", "other", "_a", "other")
                .forEach((user, name) -> assertEquals(name,
                        new Startup(ProxyFixture.VERSION, Map.of("user", user, "database", "other")).routeName(routes)));
        Packet sent = new Startup(ProxyFixture.VERSION, Map.of("user", "shop_a", "database", "postgres"))
                .packetFor(PortTable.DATABASE);
        assertEquals(Definition.SCRATCH_ENTRY, Startup.parse(sent).orElseThrow().database());
    }

    private String text(int lengthBound) {
        return random.ints(random.nextInt(lengthBound), 0, 3).mapToObj(List.of("\0", "a", "é")::get)
                .collect(Collectors.joining());
    }
}
