package io.lazuli.volume.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.ConfigFactory;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.FormatRange;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.volume.keeper.SnapshotEndpoint;
import io.lazuli.volume.keeper.SnapshotEndpoint.Reply;
import io.lazuli.volume.keeper.SnapshotEndpoint.Request;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.cluster.typed.Join;
import org.apache.pekko.cluster.typed.Leave;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A cluster of two actor systems on the loopback address. */
@Timeout(60)
class SnapshotClientTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    private final ActorTestKit edge = node("edge");
    private final ActorTestKit holder = node("holder");

    @AfterEach
    void stop() {
        holder.shutdownTestKit();
        edge.shutdownTestKit();
    }

    @Test
    void aRequestEndsWhenItsHolderLeavesWithoutAnAnswer() throws Exception {
        TestProbe<Request> endpoint = holder.createTestProbe();
        holder.spawn(Behaviors.monitor(Request.class, endpoint.ref(), Behaviors.ignore()), SnapshotEndpoint.NAME);
        Cluster cluster = Cluster.get(edge.system());
        cluster.manager().tell(Join.create(cluster.selfMember().address()));
        awaitMembers(cluster, 1);
        Cluster leaving = Cluster.get(holder.system());
        leaving.manager().tell(Join.create(cluster.selfMember().address()));
        awaitMembers(cluster, 2);
        InstanceKey instance = new InstanceKey("shop", "web", 0);

        CompletableFuture<Reply> reply = new SnapshotClient(edge.system(), edge::spawn).storeChanges("holder", instance, TIMEOUT);
        assertEquals(instance, endpoint.receiveMessage(TIMEOUT).instance());
        assertFalse(reply.isDone());
        cluster.manager().tell(Leave.create(leaving.selfMember().address()));

        assertTrue(reply.get().problem().startsWith("its node holder is away"));
    }

    private void awaitMembers(Cluster cluster, int count) {
        edge.createTestProbe().awaitAssert(TIMEOUT, Duration.ofMillis(10), () -> {
            assertEquals(count, cluster.state().members().size());
            return null;
        });
    }

    private static ActorTestKit node(String id) {
        return ActorTestKit.create("cloud", ConfigFactory.parseString("""
                pekko.actor.provider = cluster
                pekko.remote.artery.canonical { hostname = 127.0.0.1, port = 0 }
                pekko.cluster { roles = ["node=%s", "%s"], gossip-interval = 50 ms, leader-actions-interval = 50 ms }
                pekko.cluster.jmx.enabled = off
                """.formatted(id, new FormatRange(1, FormatLevel.ATTRIBUTES).toClusterRole())));
    }
}
