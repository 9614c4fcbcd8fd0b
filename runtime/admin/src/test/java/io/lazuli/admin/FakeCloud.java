package io.lazuli.admin;

import io.lazuli.cluster.CloudView;
import io.lazuli.cluster.NodeOperations;
import io.lazuli.fabric.api.FabricErrorCode;
import io.lazuli.fabric.api.FabricException;
import io.lazuli.fabric.api.FabricService;
import io.lazuli.fabric.api.JobService;
import io.lazuli.fabric.api.RestoreService;
import io.lazuli.fabric.api.StoredState;
import io.lazuli.fabric.api.UpdateService;
import io.lazuli.gateway.feed.CloudRequestLog;
import io.lazuli.gateway.routes.GatewayView;
import io.lazuli.host.ExitCall;
import io.lazuli.host.FilledDisk;
import io.lazuli.host.InstanceKey;
import io.lazuli.host.RoleKind;
import io.lazuli.host.Route;
import io.lazuli.host.WebRoleInfo;
import io.lazuli.kernel.NodeId;
import io.lazuli.storage.service.manage.QueueOperations;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;

/** A cloud of one deployment, {@code words}, and one queue, {@code lines}; it writes down what it is asked to do. */
public final class FakeCloud implements CloudView, FabricService, QueueOperations, NodeOperations, GatewayView {

    static final DeploymentInfo WORDS =
            new DeploymentInfo("words", "ab12", 1_700_000_000_000L, false, List.of(new RoleInfo("counter", RoleKind.WORKER, 3, 2)));

    public final List<String> calls = new CopyOnWriteArrayList<>();
    volatile boolean ready = true;
    public volatile CompletionStage<?> block;
    public volatile RuntimeException failure;
    public volatile Path uploaded;

    @Override
    public CompletionStage<Readiness> readiness() {
        return answer("readiness", ready ? new Readiness(true, List.of()) : new Readiness(false, List.of("no controller")));
    }

    @Override
    public CompletionStage<CloudStatus> status() {
        NodeStatus node = new NodeStatus("node-1", 42, "up", Set.of("storage", "edge", "compute"), "domain-1", 7,
                Map.of("queue", "http://127.0.0.1:10001", "cluster", "127.0.0.1:25520"), List.of("the disk is full"));
        GroupStatus group = new GroupStatus(0, Optional.empty(), 3, 99, List.of(new ReplicaStatus("node-1", "127.0.0.1:26000", true, -1)));
        return answer("status", new CloudStatus("lazuli", "development", true, List.of(node), List.of(group), List.of("group 0 has 1 of 3 copies")));
    }

    @Override
    public CompletionStage<Void> remove(String node, boolean fewerCopies) {
        return answer("remove " + node + " " + fewerCopies, null);
    }

    @Override
    public CompletionStage<List<NodeStatus>> nodes() {
        return status().thenApply(CloudStatus::nodes);
    }

    @Override
    public JobService jobs() {
        return new FakeJobs(calls);
    }

    /** Notes each call, and accepts it as version 2. */
    @Override
    public UpdateService updates() {
        return (UpdateService) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {UpdateService.class},
                (proxy, method, arguments) -> answer(
                        method.getName() + " " + List.of(arguments), new UpdateService.Accepted(UpdateService.Effect.UPDATING, 2)));
    }

    @Override
    public CompletionStage<Void> setDrained(NodeId node, boolean drained) {
        return answer("drained " + node + " " + drained, null);
    }

    @Override
    public CompletionStage<Void> suspendInstances(Duration duration) {
        return answer("suspend", null);
    }

    @Override
    public Optional<String> obstacle() {
        return ready ? Optional.empty() : Optional.of("this node is drained");
    }

    @Override
    public List<String> urls(WebRoleInfo role) {
        return List.of("http://" + role.label() + ".localhost/");
    }

    @Override
    public CompletionStage<CloudRequestLog.Page> requests(String deployment, Map<String, Long> afterSequences, int maxPerGateway) {
        return answer("requests " + deployment + " " + afterSequences, new CloudRequestLog.Page(List.of(), Map.of("node-1", 7L, "node-2", 0L), 0));
    }

    @Override
    public CompletionStage<Void> replace(String node) {
        return answer("replace " + node, null);
    }

    @Override
    public CompletionStage<DeploymentInfo> deploy(
            String name, Path jar, Map<String, Integer> counts, Map<String, Map<String, String>> settings,
            Map<String, List<Route>> routes) {
        uploaded = jar;
        try {
            return answer("deploy " + name + " " + Files.size(jar) + " bytes " + counts + " " + settings, WORDS);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public CompletionStage<List<DeploymentInfo>> deployments() {
        return answer("deployments", List.of(WORDS));
    }

    @Override
    public CompletionStage<DeploymentInfo> deployment(String name) {
        return name.equals("words") ? answer("deployment " + name, WORDS)
                : CompletableFuture.failedStage(new FabricException(FabricErrorCode.DEPLOYMENT_NOT_FOUND, "there is no deployment named '" + name + "'"));
    }

    @Override
    public CompletionStage<DeploymentInfo> scale(String name, Map<String, Integer> counts) {
        return answer("scale " + name + " " + counts, WORDS);
    }

    @Override
    public RestoreService restores() {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletionStage<Void> setStopped(String name, boolean stopped) {
        return answer((stopped ? "stop " : "start ") + name, null);
    }

    @Override
    public CompletionStage<Void> restart(InstanceKey instance) {
        return answer("restart " + instance, null);
    }

    @Override
    public CompletionStage<Void> noteExit(ExitCall call) {
        return answer("note exit " + call, null);
    }

    @Override
    public CompletionStage<Boolean> noteFilledDisk(FilledDisk filled) {
        return answer("note " + filled, false);
    }

    @Override
    public CompletionStage<StoredState.Fate> remove(String name, StoredState.Disposal disposal) {
        return answer("remove " + name + (disposal == StoredState.Disposal.KEEP ? "" : " " + disposal), StoredState.Fate.NONE);
    }

    @Override
    public CompletionStage<List<InstanceInfo>> instances(Optional<String> deployment) {
        return answer("instances " + deployment.orElse("all"), List.of(
                new InstanceInfo(InstanceKey.parse("words/counter/0"), Optional.of("node-1"), Optional.of(4_711L), InstancePhase.CYCLING, 2, 8, "boom"),
                new InstanceInfo(InstanceKey.parse("words/counter/1"), Optional.empty(), Optional.empty(), InstancePhase.PENDING, 0, 0, "no room")));
    }

    @Override
    public CompletionStage<LogText> readLog(InstanceKey instance, long offset, int maxBytes) {
        return answer("log " + instance + " " + offset + " " + maxBytes, new LogText(instance, 12, "hello\n"));
    }

    @Override
    public String account() {
        return "own";
    }

    @Override
    public QueueOperations of(String account) {
        calls.add("in " + account);
        return this;
    }

    @Override
    public CompletionStage<QueuePage> list(String marker, int maxResults) {
        return answer("queues '" + marker + "' " + maxResults, new QueuePage(List.of(new QueueInfo("lines", 5)), Optional.of("more")));
    }

    @Override
    public CompletionStage<Boolean> create(String queue) {
        return answer("create " + queue, !queue.equals("lines"));
    }

    @Override
    public CompletionStage<Void> delete(String queue) {
        return queue.equals("lines") ? answer("delete " + queue, null)
                : CompletableFuture.failedStage(new AdminException(404, "QueueNotFound", "there is no queue " + queue));
    }

    @Override
    public CompletionStage<String> put(String queue, String text) {
        return answer("put " + queue + " " + text.length(), "id-1");
    }

    @Override
    public CompletionStage<List<QueueMessage>> receive(String queue, int count, long visibilityTimeoutMillis) {
        return answer("receive " + queue + " " + count + " " + visibilityTimeoutMillis, messages("receipt-1"));
    }

    @Override
    public CompletionStage<Void> deleteMessage(String queue, String messageId, String popReceipt) {
        return answer("deleteMessage " + queue + " " + messageId + " " + popReceipt, null);
    }

    @Override
    public CompletionStage<List<QueueMessage>> peek(String queue, int count) {
        return answer("peek " + queue + " " + count, messages(""));
    }

    private static List<QueueMessage> messages(String popReceipt) {
        List<QueueMessage> messages = new ArrayList<>();
        messages.add(new QueueMessage("id-1", popReceipt, "ein Wört", 1, 10, 20, ""));
        return messages;
    }

    private <T> CompletionStage<T> answer(String call, T result) {
        calls.add(call);
        if (failure != null) {
            return CompletableFuture.failedStage(failure);
        }
        return block == null ? CompletableFuture.completedStage(result) : block.thenApply(done -> result);
    }
}
