package io.lazuli.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.spec.web.EntityShortcut;
import io.lazuli.spec.web.WebRoleInfo;
import io.lazuli.support.entity.HttpCommands;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.BeforeEach;

/** The shortcut of this test takes the command {@code good}, and leaves all others to the instance. */
class ShortcutTest extends GatewayFixture {

    private static final WebRoleInfo ENTITIES =
            new WebRoleInfo("shop", "web", List.of(), "", false, List.of(), true, List.of("Add"));

    private final BlockingQueue<CompletableFuture<EntityShortcut.Answer>> taken = new LinkedBlockingQueue<>();

    @BeforeEach
    void startWithShortcut() throws Exception {
        start("silence-timeout = 60s");
        gateway.update(List.of(ENTITIES), List.of(first.ready()));
        gateway.shortcut((role, target, command) -> {
            if (!(target + " " + new String(command, StandardCharsets.UTF_8)).equals("/web/k good")) {
                return Optional.empty();
            }
            CompletableFuture<EntityShortcut.Answer> answer = new CompletableFuture<>();
            taken.add(answer);
            return Optional.of(answer);
        });
    }

    @OverProtocols
    void aCommandThatComesInPiecesIsAnsweredAndLoggedAsIfAnInstanceHadIt() throws Exception {
        Wire client = post("go");
        settle();
        client.send("od");
        answer(503, "{}");
        Wire.Head head = client.head();
        assertEquals("{}", client.body(head));
        assertEquals(List.of(503, "application/json", "nosniff", "1"),
                List.of(head.status(), head.get("Content-Type"), head.get("X-Content-Type-Options"), head.get("Retry-After")));
        assertNotNull(head.get("Date"));
        assertEquals(new LoggedRequest(clock.epochMillis(), "POST", "/web/k", 503, 0, "web", "web/7", head.get("X-Request-Id")),
                lastLogged());

        client.request("POST /web/k", "Content-Length: 4").send("good");
        answer(204, "");
        assertNull(client.head().get("Content-Length"));
    }

    @OverProtocols
    void whatTheShortcutLeavesReachesAnInstanceWhole() throws IOException {
        Wire client = post("odd!");
        Wire instance = first.asked();
        assertEquals("odd!", instance.read(4));
        instance.ok("refused");
        assertEquals("refused", client.expect(200));
    }

    @OverProtocols
    void aRoleWithoutInstancesRefusesCommandsAsAnyRequest() throws IOException {
        gateway.update(List.of(ENTITIES), List.of());
        passMillis(60_000);
        post("good").expect(503);
        assertTrue(taken.isEmpty());
    }

    @OverProtocols
    void aClientThatStopsSendingAndAnEntityThatIsSilentTimeOut() throws Exception {
        Wire slow = post("go");
        Wire waiting = post("good");
        CompletableFuture<EntityShortcut.Answer> late = taken.take();
        passMillis(60_000);
        slow.expect(408);
        waiting.expect(504);
        late.complete(new EntityShortcut.Answer(new HttpCommands.Response(200, new byte[1]), ""));
        settle();
        assertEquals(2, gateway.requests("shop", -1, 9).requests().size());
    }

    private Wire post(String firstBytes) throws IOException {
        return client().request("POST /web/k", "Content-Length: 4").send(firstBytes);
    }

    private void answer(int status, String body) throws InterruptedException {
        taken.take().complete(
                new EntityShortcut.Answer(new HttpCommands.Response(status, body.getBytes(StandardCharsets.UTF_8)), "web/7"));
    }
}
