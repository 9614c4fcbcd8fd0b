package io.lazuli.systemtest.roles;

import static org.junit.jupiter.api.Assertions.assertFalse;

import com.typesafe.config.ConfigFactory;
import io.lazuli.fabric.state.ActorJournals;
import io.lazuli.fabric.state.JournalRequests;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.role.Isolation;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.storage.journal.JournalContract;
import io.lazuli.storage.journal.PluginUnderTest;
import io.lazuli.storage.journal.RoleJournals;
import io.lazuli.storage.journal.SnapshotStoreContract;
import io.lazuli.storage.store.MemoryRowStore;
import io.lazuli.support.jackson.JacksonJson;
import io.lazuli.support.json.Json;
import io.lazuli.support.link.CopyRequest;
import io.lazuli.support.link.JournalRequest;
import io.lazuli.support.persistence.PayloadCodec;
import io.lazuli.support.persistence.PersistenceScope;
import io.lazuli.support.persistence.PersistenceScopes;
import io.lazuli.support.persistence.TypeWarnings;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.Persistence;
import org.apache.pekko.testkit.javadsl.TestKit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;

/** Pekko's contracts for the plug-ins of role code, together with the part of a node that stores for them. */
class RolePluginsTest {

    private static final AtomicInteger ACTORS = new AtomicInteger();

    private static MemoryRowStore rows;
    private static ActorTestKit kit;
    private static PersistenceScope scope;

    record Note(String text) {}

    record Unreadable(Runnable code) {}

    @BeforeAll
    static void start() {
        rows = MemoryRowStore.onOwnThread();
        kit = ActorTestKit.create(ConfigFactory.parseString(PersistenceScopes.SETTINGS + "pekko.test.single-expect-default = 1m")
                .withFallback(ConfigFactory.defaultReference()));
        Executor executor = kit.system().executionContext();
        RoleJournals journals = new RoleJournals(
                new RoleJournals.Needs(rows, () -> List.of(0), () -> FormatLevel.ROLE_STATE, -1, new SecureRandom(), executor),
                kit.system().settings().config());
        InstanceSpec instance = new InstanceSpec(
                InstanceKey.parse("shop/cart/0"), 1, "", RoleKind.ACTOR, "", Isolation.SERVICE, Map.of(), 0, 0);
        ActorJournals node =
                new ActorJournals(journals, new JournalRequests(group -> true, () -> FormatLevel.ROLE_STATE), instance, executor);
        Note role = new Note("its class loader finds the events");
        Json json = new JacksonJson(Note.class.getClassLoader(), (name, key) -> null);
        scope = new PersistenceScope(request -> node.serve((JournalRequest) request), CopyRequest.ACTOR,
                new PayloadCodec(kit.system(), () -> json, role,
                        new TypeWarnings(System.getLogger("cart"), status -> {}, false)), executor);
    }

    @AfterAll
    static void stop() {
        kit.shutdownTestKit();
        rows.close();
    }

    /** Roles store JSON, which has no place for a reference to an actor. */
    private interface OfRole extends PluginUnderTest {

        @Override
        default ActorSystem system() {
            return Adapter.toClassic(kit.system());
        }

        @Override
        default ActorRef persistentActor(ActorRef probe) {
            TestProbe<Object> started = kit.createTestProbe();
            ActorRef actor = Adapter.toClassic(kit.spawn(PersistenceScopes.within(context -> scope, Behaviors.setup(context -> {
                started.ref().tell("registered");
                return Behaviors.receiveMessage(message -> {
                    probe.tell(message, Adapter.toClassic(context).sender());
                    return Behaviors.same();
                });
            })), "role-" + ACTORS.incrementAndGet()));
            started.receiveMessage(Duration.ofMinutes(1));
            return actor;
        }

        @Override
        default Object ofOwnClass(String text, ActorRef actor) {
            return new Note(text);
        }

        @Override
        default Object unstorable() {
            return new Unreadable(() -> { });
        }

        @Override
        default Class<? extends Exception> rejection() {
            return IllegalArgumentException.class;
        }

        /** Roles share their actor system, and none may hear of another's deletions. */
        @Override
        default void expectPublished(TestKit subscriber, Object deletion) {
            assertFalse(subscriber.msgAvailable());
        }
    }

    @Nested
    class Journal extends JournalContract implements OfRole {

        @Override
        protected ActorRef journal() {
            return Persistence.get(system()).journalFor("lazuli.role.events", ConfigFactory.empty());
        }
    }

    @Nested
    class Snapshots extends SnapshotStoreContract implements OfRole {

        @Override
        protected ActorRef snapshotStore() {
            return Persistence.get(system()).snapshotStoreFor("lazuli.role.snapshots", ConfigFactory.empty());
        }
    }
}
