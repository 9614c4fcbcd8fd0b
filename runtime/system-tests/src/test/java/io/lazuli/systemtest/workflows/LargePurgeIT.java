package io.lazuli.systemtest.workflows;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.service.Descriptor;
import io.lazuli.service.Service;
import io.lazuli.service.ServiceContext;
import io.lazuli.storage.workflow.Events;
import io.lazuli.storage.workflow.HubName;
import io.lazuli.storage.workflow.client.HubClient;
import io.lazuli.storage.workflow.client.Hubs;
import io.lazuli.storage.workflow.directory.HubLocation;
import io.lazuli.storage.workflow.proto.PurgeFilter;
import io.lazuli.storage.workflow.proto.PurgeReply;
import io.lazuli.storage.workflow.proto.PurgeRequest;
import io.lazuli.storage.workflow.proto.Started;
import io.lazuli.storage.workflow.proto.TerminateRequest;
import io.lazuli.testing.Cloud;
import io.lazuli.testing.TestCloud;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.LongForm;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** A purge of more than a page, or in the long form of 100,000 workflows, while others run. Times are printed. */
@Tag(Area.WORKFLOWS)
@Isolated("It runs its workflows as fast as the node can.")
class LargePurgeIT {

    private static final int WORKFLOWS = LongForm.choose(1_500, 100_000);
    private static final int CLIENTS = 200;
    private static final HubName HUB = new HubName(Cloud.ACCOUNT, "purged");

    private final CompletableFuture<Hubs> hubs = new CompletableFuture<>();

    @Test
    void aPurgeUnderLoadLeavesNoRow() {
        try (TestCloud cloud = TestCloud.startWith(() -> List.of(new Probe()), 1);
                RawHub hub = new RawHub(cloud.workflowEndpoint("node-1"), HUB.name())) {
            fill(hubs.join().creatingClient(HUB));
            RawHub.Worker worker = hub.work();
            long beganNanos = System.nanoTime();
            CompletableFuture<Integer> purged = CompletableFuture.supplyAsync(() -> purgeAll(hub), Thread::startVirtualThread);
            int others = 0;
            do {
                hub.start("", "flow");
                hub.answer(worker.next(), RawHub.task(0, "step", "in"));
                hub.complete(worker.next(), "out");
                hub.answer(worker.next(), RawHub.end("done"));
                others++;
            } while (!purged.isDone());
            System.out.printf(Locale.ROOT, "%d workflows were purged in %.1f s, while %d others ran%n", purged.join(),
                    (System.nanoTime() - beganNanos) / 1e9, others);

            assertEquals(WORKFLOWS + others, purged.join() + purgeAll(hub));
            assertEquals(Set.of('H', 'R'), kindsOfRows());
        }
    }

    private static void fill(HubClient client) {
        IntStream.range(0, CLIENTS).mapToObj(first -> CompletableFuture.runAsync(() -> {
            for (int number = first; number < WORKFLOWS; number += CLIENTS) {
                String id = "old-" + number;
                client.start(id, Started.newBuilder().setName("flow").setInput(Events.text(id)).build(), List.of())
                        .thenCompose(started -> client.terminate(TerminateRequest.newBuilder().setId(id).build()))
                        .toCompletableFuture().join();
            }
        }, Thread::startVirtualThread)).toList().forEach(CompletableFuture::join);
    }

    private static int purgeAll(RawHub hub) {
        PurgeReply reply = hub.call("PurgeInstances",
                PurgeRequest.newBuilder().setFilter(PurgeFilter.newBuilder().setCreatedFrom(Events.timestamp(0))),
                PurgeReply.getDefaultInstance());
        return reply.getPurged() + (reply.getComplete().getValue() ? 0 : purgeAll(hub));
    }

    private Set<Character> kindsOfRows() {
        Set<Character> kinds = ConcurrentHashMap.newKeySet();
        hubs.join().directory().find(HUB)
                .thenCompose(entry -> hubs.join().rows(HubLocation.of(HUB.account(), entry.orElseThrow()))
                .each(new byte[] {0}, new byte[] {-1}, row -> kinds.add((char) row.key()[0]))).toCompletableFuture().join();
        return kinds;
    }

    private final class Probe implements Service {

        @Override
        public Descriptor describe() {
            return Descriptor.named("probe");
        }

        @Override
        public void start(ServiceContext node) {
            hubs.complete(node.require(Hubs.class));
        }
    }
}
