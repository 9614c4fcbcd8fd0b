package io.lazuli.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.ConfigException;
import io.lazuli.role.ActorRole;
import io.lazuli.role.EntityContext;
import io.lazuli.role.EntityRole;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.example.Offset;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Tcp;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The settings are in this module's {@code application.conf} for tests. */
class OwnSystemTest {

    record Append(ActorRef<String> replyTo) {}

    static final class Offsets implements EntityRole<Append> {
        @Override
        public Behavior<Append> behavior(EntityContext<Append> context) {
            return new EventSourcedBehavior<Append, Object, String>(context.persistenceId()) {
                @Override
                public String emptyState() {
                    return "";
                }

                @Override
                public CommandHandler<Append, Object, String> commandHandler() {
                    return (state, append) ->
                            Effect().persist(List.of(new Offset((byte) 7), ";")).thenReply(append.replyTo(), all -> all);
                }

                @Override
                public EventHandler<String, Object> eventHandler() {
                    return (state, event) -> state + event;
                }
            };
        }
    }

    private final TestCloud cloud = new TestCloud();
    private final TestRole own = cloud.role("shop").ownActorSystem().setting("SHOP_URL", "http://shop");

    @AfterEach
    void close() {
        cloud.close();
    }

    @Test
    void onlyARoleThatAsksGetsTheFilesAndASystemThatEndsWithIt() {
        CompletableFuture<ActorSystem<Void>> ofOwn = new CompletableFuture<>();
        CompletableFuture<ActorSystem<Void>> ofShared = new CompletableFuture<>();
        TestActor<String> shop = own.start(using(ofOwn::complete));
        cloud.role("plain").start(using(ofShared::complete));

        assertEquals("http://shop", ofOwn.join().settings().config().getString("shop.url"));
        assertFalse(ofShared.join().settings().config().hasPath("shop"));
        assertEquals(List.of(
                "the cloud overrides these keys of application.conf: pekko.actor.serialization-bindings.\"java.lang.String\"",
                "events and states are stored as JSON, in spite of the serialization-bindings of: java.time.Duration"),
                shop.logs());

        shop.stop();
        assertTrue(ofOwn.join().whenTerminated().isCompleted());
        assertFalse(ofShared.join().whenTerminated().isCompleted());
    }

    @Test
    void aMissingSettingFailsTheStart() {
        TestRole unset = cloud.role("shop").ownActorSystem();

        String message = assertThrows(ConfigException.class, () -> unset.start(using(system -> {}))).getMessage();
        assertTrue(message.contains("${SHOP_URL}"), message);
    }

    @ParameterizedTest
    @ValueSource(strings = {"jdbc", "pinned", "pekko.actor.default-dispatcher", "pekko.actor.default-blocking-io-dispatcher"})
    void theClockKnowsTheThreadsOfEachDispatcher(String dispatcher) {
        CompletableFuture<String> thread = new CompletableFuture<>();
        own.start(using(system -> system.dispatchers().lookup(DispatcherSelector.fromConfig(dispatcher))
                .execute(() -> thread.complete(Thread.currentThread().getName()))));

        cloud.settle();

        assertEquals("actors", thread.getNow("not yet"));
    }

    @Test
    void theClockDoesNotWaitForAnOpenSocket() {
        CompletableFuture<Tcp.ServerBinding> bound = new CompletableFuture<>();
        own.start(using(system -> Tcp.get(system).bind("127.0.0.1", 0).to(Sink.ignore())
                .run(system).thenAccept(bound::complete)));
        assertTrue(bound.join().localAddress().getPort() > 0);

        cloud.settle();
    }

    @Test
    void aBoundedDefaultMailboxDropsNoMessageOfTheRolesActor() {
        AtomicInteger handled = new AtomicInteger();
        ActorRole<Integer> role = context -> Behaviors.setup(actor -> {
            IntStream.range(0, 10).forEach(actor.getSelf()::tell);
            return Behaviors.receiveMessage(message -> {
                handled.incrementAndGet();
                return Behaviors.same();
            });
        });
        own.start(role);

        cloud.settle();

        assertEquals(10, handled.get());
    }

    @Test
    void theValuesOfALibrarysSerializerAreReadAgainBesidePlainOnes() {
        TestEntities<Append> offsets = own.startEntities(Offsets::new);
        append(offsets);
        offsets.crash();

        assertEquals("Offset[position=7];Offset[position=7];", append(own.startEntities(Offsets::new)));
    }

    @Test
    void anInstanceThatTerminatesItsSystemFails() {
        TestActor<String> shop = own.start(using(ActorSystem::terminate));

        cloud.settle();

        assertFalse(shop.isRunning());
        assertTrue(shop.failure().isPresent());
    }

    private static String append(TestEntities<Append> offsets) {
        return offsets.ref("k").<String>ask(Append::new, Duration.ofMinutes(1)).toCompletableFuture().join();
    }

    private static ActorRole<String> using(Consumer<ActorSystem<Void>> use) {
        return context -> Behaviors.setup(actor -> {
            use.accept(actor.getSystem());
            return Behaviors.empty();
        });
    }
}
