package io.lazuli.monitor.troubles;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.api.monitor.HubFacts;
import io.lazuli.api.monitor.TroubleApi;
import io.lazuli.api.monitor.TroubleApi.Trouble;
import io.lazuli.api.monitor.TroubleApi.Troubles;
import io.lazuli.fabric.api.FabricService.InstanceInfo;
import io.lazuli.fabric.api.FabricService.InstancePhase;
import io.lazuli.fabric.api.Work;
import io.lazuli.monitor.troubles.TroubleRules.Taker;
import io.lazuli.service.Samples;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.storage.partition.queue.QueueBacklog;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TroubleRulesTest {

    private static final QueueBacklog EMPTY = new QueueBacklog(0, 9, 0);
    private static final QueueBacklog FRESH = new QueueBacklog(2, 9, 1);
    private static final QueueBacklog OLD = new QueueBacklog(3, 9, TroubleRules.BACKLOG_MILLIS);

    @Test
    void aPoisonQueueWithMessagesIsTheTroubleOfEachRoleThatFillsIt() {
        assertEquals(List.of("poison shop 2", "poison mail 2"), found(
                Map.of("orders", FRESH, "orders-poison", FRESH, "carts", EMPTY, "carts-poison", EMPTY),
                taker("shop", "orders", true), taker("mail", "orders", false), taker("shop", "carts", true)));
    }

    @Test
    void aQueueThatCodeHasNamedIsKnownByTheDeploymentInItsNameOrBelongsToTheAccount() {
        assertEquals(List.of("poison shop-test 2", "poison null 3"), found(
                Map.of("shop-test-orders-poison", FRESH, "shopping-poison", OLD),
                taker("shop", "worker", true), taker("shop-test", "worker", true)));
    }

    @Test
    void oldMessagesAreATroubleOnlyWhileARoleShouldTakeThem() {
        assertEquals(List.of("backlog shop 3"), found(
                Map.of("orders", OLD, "paused", OLD, "orders-poison", FRESH),
                taker("shop", "orders", true), taker("shop", "paused", false), taker("undertaker", "orders-poison", true)));
    }

    @Test
    void theAdviceForARoleWithARuleIsNeverACount() {
        List<Taker> atZero = List.of(new Taker("shop", new Work.Receiver("role", "orders", false), true));
        assertEquals(List.of(), TroubleRules.ofQueues("team", atZero, Set.of("orders"), Map.of("orders", FRESH), 0));
        assertEquals("look for failures in 'lazuli logs shop'. If the role is only too slow, raise the max of its rule, or lower "
                + "its messages-per-instance",
                TroubleRules.ofQueues("team", atZero, Set.of("orders"), Map.of("orders", OLD), 0).getFirst().remedy());
    }

    @Test
    void anObstacleOfTheScalerIsATroubleWhenItHasLastedForMinutes() {
        List<String> problems = new ArrayList<>();
        for (Work.Obstacle obstacle : Work.Obstacle.values()) {
            Work.Scaling scaling = new Work.Scaling("worker", 0, 20, 31, obstacle, 1, "");
            assertEquals(Optional.empty(), TroubleRules.of("shop", scaling, TroubleRules.OBSTACLE_MILLIS));
            TroubleRules.of("shop", scaling, TroubleRules.OBSTACLE_MILLIS + 1).map(Trouble::problem).ifPresent(problems::add);
        }
        assertEquals(List.of("shop/worker needs 31 instances, but its rule allows 20",
                "shop/worker needs 31 instances, but a quota of its project allows fewer",
                "the load of shop/worker cannot be measured"), problems);
    }

    @Test
    void heldWorkflowsAreToldWithoutTheirIds() {
        HubFacts.Hub held = new HubFacts.Hub(
                "team", "deployment-shop", false, 2, List.of(new HubFacts.Held("id", "reason")), List.of(), List.of(), List.of());
        Trouble trouble = TroubleRules.of(held, true).orElseThrow();

        assertEquals("the hub team/deployment-shop holds 2 workflows whose history no code matches", trouble.problem());
        assertEquals(List.of("shop", ""), List.of(trouble.deployment(), trouble.cause()));
        assertEquals(Optional.empty(),
                TroubleRules.of(new HubFacts.Hub("team", "well", false, 0, List.of(), List.of(), List.of(), List.of()), false));
    }

    @Test
    void durableEntitiesThatDoNotGoOnAreToldWithoutTheirIds() {
        HubFacts.Hub stuck = new HubFacts.Hub("team", "bank", false, 0, List.of(), List.of(), List.of(),
                List.of(new HubFacts.StuckEntity("@account@a", 1, 0, "transfer", 20, "", false)));
        HubFacts.Hub unserved = new HubFacts.Hub("team", "bank", false, 0, List.of(),
                List.of(new HubFacts.Unserved(true, "@account", "", false, 2, true)), List.of(), List.of());

        assertEquals("the hub team/bank has durable entities with a long lock, a full inbox or failing workers",
                TroubleRules.of(stuck, false).orElseThrow().problem());
        assertEquals("the hub team/bank has durable entities that no connected worker serves",
                TroubleRules.of(unserved, false).orElseThrow().problem());
    }

    @Test
    void repliesAndSeriesAreBoundedAndOneDeploymentIsFoundBehindMany() {
        List<Trouble> many = IntStream.range(0, TroubleApi.MAX_TROUBLES + 5)
                .mapToObj(i -> TroubleRules.of("app" + i, new Work.Problem(Work.Kind.JOB_FAILS, "job", 1, 1, 0, ""))).toList();
        Troubles all = new Troubles(many, 0, List.of());
        assertEquals(5, TroubleRoutes.page(all, null).more());
        assertEquals(List.of(many.getLast()), TroubleRoutes.page(all, many.getLast().deployment()).troubles());

        List<String> series = new ArrayList<>();
        TroubleSamples.add(new Samples() {
            @Override
            public void gauge(String name, String help, double value, String... labels) {
                series.add(labels[3] + " " + (long) value);
            }

            @Override
            public void counter(String name, String help, double total, String... labels) {
                throw new AssertionError(name);
            }
        }, many, 2);
        assertEquals(Set.of("app0 1", "app1 1", "other " + (many.size() - 2)), Set.copyOf(series));
    }

    private static Taker taker(String deployment, String queue, boolean running) {
        return new Taker(deployment, new Work.Receiver("role", queue, running), false);
    }

    private static List<String> found(Map<String, QueueBacklog> queues, Taker... takers) {
        return TroubleRules.ofQueues("team", List.of(takers), queues.keySet(), queues, 0).stream()
                .map(trouble -> trouble.kind() + " " + trouble.deployment() + " " + trouble.count()).toList();
    }

    @Test
    void blockedKeysOfReadyInstancesAreATroubleAndOtherErrorsAreNot() {
        List<InstanceInfo> ready = Stream.of("blocked keys: 'a'", "blocked keys: 'b', 'c'", "key 'blocked keys: ': boom", "")
                .map(error -> new InstanceInfo(new InstanceKey("shop", "cart", error.length()), Optional.of("node-1"),
                        Optional.empty(), InstancePhase.READY, 0, 0, error)).toList();
        assertEquals(List.of("blocked: keys hold threads of 2 instances of shop/cart: blocked keys: 'a'"),
                TroubleRules.ofBlockedKeys(ready).stream().map(one -> one.kind() + ": " + one.problem() + ": " + one.cause())
                        .toList());
    }

    @Test
    void instancesThatLackRoomAreATroubleAndThoseThatWaitForANodeAreNot() {
        List<InstanceInfo> pending = Stream.of("no room for 1 CPU: a has 0 of 2 CPU free", "waiting for a node")
                .map(why -> new InstanceInfo(new InstanceKey("shop", "web", why.length()), Optional.empty(), Optional.empty(),
                        InstancePhase.PENDING, 0, 0, why)).toList();
        assertEquals(List.of("1 instance of shop/web is Pending: no room for 1 CPU: a has 0 of 2 CPU free"),
                TroubleRules.ofRoom(pending).stream().map(trouble -> trouble.problem() + ": " + trouble.cause()).toList());
    }
}
