package io.lazuli.host.link;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.role.Isolation;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.support.link.JournalEntry;
import io.lazuli.support.link.JournalRequest;
import io.lazuli.support.link.JournalRequest.JournalId;
import io.lazuli.support.link.Reply;
import io.lazuli.support.link.Request;
import io.lazuli.testsupport.TestSeed;
import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class LinkTest {

    private static final InstanceSpec INSTANCE = new InstanceSpec(
            InstanceKey.parse("shop/cart/0"), 1, "", RoleKind.ACTOR, "Cart", Isolation.SERVICE, Map.of(), 0, 64);

    private record Asked(Request request, CompletableFuture<Reply> reply) {}

    private final BlockingQueue<Asked> asked = new LinkedBlockingQueue<>();
    private final CompletableFuture<String> closed = new CompletableFuture<>();
    private final LinkServer server = new LinkServer((instance, link) -> {
        link.closed().thenAccept(closed::complete);
        return request -> {
            CompletableFuture<Reply> reply = new CompletableFuture<>();
            asked.add(new Asked(request, reply));
            return reply;
        };
    });
    private final LinkAddress address = server.admit(INSTANCE);
    private final LinkClient client = new LinkClient(address);

    @AfterEach
    void close() throws IOException {
        server.close();
    }

    @Test
    void requestsBeyondTheCreditWaitAndKeepTheirOrder() throws InterruptedException {
        List<CompletionStage<Reply>> replies = IntStream.range(0, 5_000).mapToObj(n -> client.ask(read(n))).toList();
        for (int n = 0; n < replies.size(); n++) {
            Asked next = asked.take();
            assertEquals(read(n), next.request());
            assertTrue(asked.size() < Credit.WINDOW_BYTES / Credit.costOf(read(n), 0).bytes());
            next.reply().complete(new Reply.Events(n, List.of(), false));
        }
        assertEquals(new Reply.Events(4_999, List.of(), false), replies.getLast().toCompletableFuture().join());
    }

    @Test
    void codeThatIgnoresItsCreditLosesItsLink() throws IOException {
        try (Socket socket = new Socket(LinkAddress.LOOPBACK, address.port())) {
            DataOutputStream out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
            out.writeBytes(address.token());
            for (int n = 0; n < 40; n++) {
                byte[] frame = FrameCodec.write(new Frame.Asked(n, read(n)));
                out.writeInt(frame.length);
                out.write(frame);
            }
            out.flush();
            assertTrue(closed.join().endsWith("without credit"), closed.join());
        }
    }

    @Test
    void aRunThatHasEndedReachesNothing() throws InterruptedException {
        CompletionStage<Reply> open = client.ask(read(1));
        asked.take();
        server.revoke(address.token());
        assertThrows(CompletionException.class, open.toCompletableFuture()::join);
        assertThrows(CompletionException.class, client.ask(read(2)).toCompletableFuture()::join);
        assertTrue(asked.isEmpty());
    }

    @Test
    void aDamagedFrameIsReadOrRefusedAndNothingElse() throws IOException {
        Random random = new Random(TestSeed.get());
        JournalEntry.Payload payload = new JournalEntry.Payload(1, "m", new byte[] {1, 2});
        byte[] whole = FrameCodec.write(new Frame.Asked(1, new JournalRequest.WriteEvents(new JournalId("i", 2), 3, 4,
                List.of(new JournalEntry(3, 0, "w", "", List.of("t"), payload, Optional.of(payload))), true)));
        assertTrue(Arrays.equals(whole, FrameCodec.write(FrameCodec.read(whole))));
        for (int round = 0; round < 5_000; round++) {
            byte[] damaged = Arrays.copyOf(whole, random.nextBoolean() ? whole.length : 1 + random.nextInt(2 * whole.length));
            damaged[random.nextInt(damaged.length)] = (byte) random.nextInt();
            try {
                assertTrue(FrameCodec.write(FrameCodec.read(damaged)).length <= damaged.length);
            } catch (IOException refused) {
                assertTrue(refused.getMessage().startsWith("a frame is"));
            }
        }
    }

    private static Request read(int from) {
        return new JournalRequest.ReadEvents(new JournalId("half a pair \ud83d", 0), false, from, from);
    }
}
