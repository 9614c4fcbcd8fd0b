package io.lazuli.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.role.ActorRole;
import io.lazuli.role.BlobChange;
import io.lazuli.role.RoleContext;
import io.lazuli.role.RoleMessage;
import io.lazuli.role.RoleQueue;
import io.lazuli.role.RoleStorageException;
import io.lazuli.role.WebRole;
import io.lazuli.role.WorkerRole;
import io.lazuli.testkit.TestQueue.Operation;
import java.io.IOException;
import java.nio.file.Files;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class TestCloudTest {

    private static final Duration MINUTE = Duration.ofMinutes(1);

    @AutoClose
    private final TestCloud cloud = new TestCloud(Instant.EPOCH);
    private final TestQueue mail = cloud.queue("mail");
    private final List<String> seen = new CopyOnWriteArrayList<>();

    @Test
    void aRoleHasOnlyTheDatabasesThatItsTestNames() {
        RoleContext context =
                cloud.role("report").database("shop", "jdbc:none:shop", "me", "word").startJob(job -> { }).context();
        assertEquals("word", context.database("shop").password());
        assertTrue(assertThrows(SQLException.class, context.database("shop")::connect).getMessage().contains("no JDBC driver"));
        assertThrows(IllegalArgumentException.class, () -> context.database("other"));
    }

    @Test
    void aRoleGetsTheChangeOfABlobWhateverItsName() {
        List<BlobChange> got = new CopyOnWriteArrayList<>();
        cloud.role("mail").maxAttempts(1).start((message, context) -> got.add(message.blob()));
        Random random = new Random(1);
        List<String> pieces = List.of("\"", "\\", "\\u0041", "$1", "\u0001", "\n", "\uD83D", "\uD83D\uDE00", "\uFFFF", "ü", "}");
        List<BlobChange> sent = Stream.generate(() -> new BlobChange("in",
                random.ints(8, 0, pieces.size()).mapToObj(pieces::get).collect(Collectors.joining()),
                BlobChange.Kind.values()[random.nextInt(2)], "0x8D", random.nextLong(Long.MAX_VALUE))).limit(100).toList();
        sent.forEach(mail::putChange);
        mail.put("no change");
        cloud.settle();
        assertEquals(sent, got);
        assertTrue(mail.poison().getFirst().error().contains("no change of a blob"));
    }

    @Test
    void aFailingMessageIsRetriedWithGrowingDelaysAndThenPoisoned() {
        cloud.role("mail").maxAttempts(4).base64().start((message, context) -> {
            see(message, context);
            throw new IOException("no " + message.attempt());
        });
        mail.put("aGk=");
        cloud.advance(MINUTE);
        assertEquals(List.of("hi#1 at 0", "hi#2 at 1", "hi#3 at 3", "hi#4 at 7"), seen);
        assertEquals(List.of(new TestQueue.Poisoned("aGk=", "java.io.IOException: no 4")), mail.poison());
        assertEquals(List.of(), mail.texts());
    }

    @Test
    void aFailedDeleteBringsAHandledMessageAgain() {
        cloud.role("mail").start(this::see);
        mail.failNext(Operation.DELETE).put("a");
        cloud.advance(MINUTE);
        assertEquals(List.of("a#1 at 0", "a#2 at 30"), seen);
    }

    @Test
    void aStopIsNoAttemptButACrashIs() {
        mail.put("a");
        TestInstance first = cloud.role("mail").start(this::slowly);
        cloud.settle();
        first.stop();
        TestInstance second = cloud.role("mail").start(this::slowly);
        cloud.settle();
        second.crash();
        cloud.role("mail").start(this::see);
        cloud.advance(MINUTE);
        assertEquals(List.of("a#1 at 0", "a#1 at 0", "a#2 at 30"), seen);
    }

    @Test
    void slowHandlersKeepTheirMessagesAndTheirLimit() {
        cloud.role("mail").concurrency(2).start(this::slowly);
        List.of("a", "b", "c").forEach(mail::put);
        cloud.advance(Duration.ofHours(1));
        assertEquals(List.of("a#1 at 0", "b#1 at 0", "c#1 at 60"), seen.stream().sorted().toList());
    }

    @Test
    void aWorkerSeesQueuesAsInTheCloud() {
        TestInstance worker = cloud.role("worker").start((WorkerRole) context -> {
            RoleQueue queue = context.queue("mail");
            assertEquals(404, assertThrows(RoleStorageException.class, () -> queue.put("a")).status());
            queue.createIfAbsent();
            mail.loseNextAnswer(Operation.PUT);
            assertThrows(RoleStorageException.class, () -> queue.put("a"));
            RoleQueue.Message first = queue.receive(1, MINUTE).getFirst();
            RoleQueue.Message second = queue.receive(1, MINUTE, Duration.ofDays(1)).getFirst();
            assertFalse(queue.delete(first));
            assertTrue(queue.delete(queue.extend(second, MINUTE)));
            context.logger().log(System.Logger.Level.INFO, "done at {0}", context.clock().instant());
            context.stopped().toCompletableFuture().get();
        });
        cloud.advance(Duration.ofHours(1));
        assertEquals(List.of("done at 1970-01-01T00:01:00Z"), worker.logs());
    }

    @Test
    void aJobHasArgumentsADirectoryAndAnExitCode() {
        TestInstance job = cloud.role("report").setting("file", "out").startJob(context -> {
            Files.writeString(context.workDirectory().resolve(context.setting("file")), "text");
            context.setExitCode(context.arguments().size());
        }, "a", "b");
        assertEquals(2, job.exitCode());
        assertEquals("test/report/run-1", job.context().instanceId());
        assertFalse(Files.exists(job.context().workDirectory()));
    }

    @Test
    void aFailureThatNobodyLookedAtFailsTheTest() {
        cloud.role("worker").start((WorkerRole) context -> context.setting("missing"));
        cloud.settle();
        assertInstanceOf(IllegalArgumentException.class, assertThrows(AssertionError.class, cloud::close).getCause());
    }

    @Test
    void aWebRoleAnswersAndAnExceptionFailsOneRequest() {
        TestWeb web = cloud.role("web").start((WebRole) exchange -> {
            int status = Integer.parseInt(exchange.getRequestURI().getQuery());
            exchange.sendResponseHeaders(status, 0);
            exchange.getRequestBody().transferTo(exchange.getResponseBody());
        });
        assertEquals(500, web.get("/?x").statusCode());
        assertEquals("grüß", web.post("/?200", "grüß").body());
        assertEquals(web.url(), web.context().url("web"));
    }

    @Test
    void anActorsTimersFollowTheTestAndItsFailureIsKept() {
        TestActor<Object> actor = cloud.role("ticker").start(new Ticker());
        cloud.advance(Duration.ofMinutes(90));
        assertEquals(90, actor.<Integer>ask(Count::new));
        actor.stop();
        assertEquals("stop", seen.getLast());

        TestActor<Object> next = cloud.role("ticker").start(new Ticker());
        next.tell(1);
        cloud.settle();
        assertInstanceOf(ClassCastException.class, next.failure().orElseThrow());
        cloud.role("ticker").start(new Ticker()).crash();
        assertEquals(91, seen.size());
    }

    private record Count(ActorRef<Integer> replyTo) {}

    private final class Ticker implements ActorRole<Object> {

        @Override
        public Behavior<Object> behavior(RoleContext context) {
            return Behaviors.withTimers(timers -> {
                timers.startTimerAtFixedRate("tick", MINUTE);
                return Behaviors.receiveMessage(message -> {
                    if (message instanceof Count count) {
                        count.replyTo().tell(seen.size());
                    } else {
                        seen.add((String) message);
                    }
                    return message.equals("stop") ? Behaviors.stopped() : Behaviors.same();
                });
            });
        }

        @Override
        public Object stopMessage() {
            return "stop";
        }
    }

    private void see(RoleMessage message, RoleContext context) {
        seen.add(message.text() + "#" + message.attempt() + " at " + context.clock().instant().getEpochSecond());
    }

    private void slowly(RoleMessage message, RoleContext context) throws InterruptedException {
        see(message, context);
        if (!context.pause(MINUTE)) {
            throw new InterruptedException();
        }
    }
}
