package io.lazuli.testkit;

import io.lazuli.role.EntityException.Reason;
import io.lazuli.role.EntityRef;
import io.lazuli.support.entity.EntityClient;
import io.lazuli.support.jackson.JacksonJson;
import io.lazuli.support.json.Json;
import io.lazuli.support.link.EntityRequest;
import io.lazuli.support.link.JournalRequest;
import io.lazuli.support.link.Reply;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Stands for the node of one instance. Commands become JSON and back, as in the cloud. */
final class TestNode {

    final Json json;
    final EntityClient client;
    private final TestCloud cloud;

    TestNode(TestCloud cloud) {
        this.cloud = cloud;
        this.json = new JacksonJson(Thread.currentThread().getContextClassLoader(), this::ref);
        this.client = new EntityClient(request -> call(cloud, (EntityRequest.Call) request), () -> json,
                task -> cloud.clock.start("answers", task), cloud.clock.patience());
    }

    static CompletionStage<Reply> call(TestCloud cloud, EntityRequest.Call call) {
        Reason reason = Reason.NOT_FOUND;
        for (TestInstance instance : cloud.instances) {
            boolean ofRole = instance.context.role().equals(call.role());
            if (ofRole && !instance.isRunning()) {
                reason = Reason.UNAVAILABLE;
            } else if (ofRole && instance instanceof TestEntities<?> entities) {
                return entities.call(call);
            } else if (ofRole && instance instanceof TestActor<?> actor
                    && call.key().equals(Integer.toString(actor.context.index()))) {
                return actor.deliver(call.command(), call.timeoutMillis());
            }
        }
        return CompletableFuture.completedFuture(
                Reply.Result.failed(reason, "nothing runs as " + call.role() + "/" + call.key()));
    }

    CompletionStage<Reply> store(JournalRequest request) {
        return CompletableFuture.completedFuture(request).thenApply(cloud.journal(request.id().persistenceId())::serve);
    }

    private EntityRef<?> ref(String role, String key) {
        return client.ref(role, key);
    }
}
