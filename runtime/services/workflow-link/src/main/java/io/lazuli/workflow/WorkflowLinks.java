package io.lazuli.workflow;

import io.lazuli.host.link.Link;
import io.lazuli.host.link.NodeServices;
import io.lazuli.host.link.WorkflowMessage;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.web.CallableRole;
import io.lazuli.storage.workflow.HubName;
import io.lazuli.storage.workflow.client.Hubs;
import io.lazuli.support.link.Endpoint;
import io.lazuli.support.link.Reply;
import io.lazuli.support.link.RequestException;
import io.lazuli.support.link.WorkflowRequest;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;

/** Answers what the runs of this node ask about workflows. A run reaches only the hub of its own deployment. */
final class WorkflowLinks implements NodeServices.OfWorkflows {

    private final Hubs hubs;
    private final DeploymentHubs names;
    /** Tells the role hosts of this node from those of others. */
    private final String nodeId = UUID.randomUUID().toString();
    /** The names of the workflow roles, by deployment. */
    private volatile Map<String, List<String>> roles = Map.of();

    WorkflowLinks(Hubs hubs, DeploymentHubs names) {
        this.hubs = hubs;
        this.names = names;
    }

    @Override
    public void learn(List<CallableRole> all, PackageClasses packages) {
        roles = all.stream().filter(role -> role.kind() == RoleKind.WORKFLOW).collect(
                Collectors.groupingBy(CallableRole::deployment, Collectors.mapping(CallableRole::role, Collectors.toList())));
    }

    @Override
    public Endpoint connect(InstanceSpec instance, Link link) {
        String deployment = instance.key().deployment();
        HubName hub = names.nameOf(instance);
        RoleCalls calls = new RoleCalls(hubs, hub, () -> roles.getOrDefault(deployment, List.of()));
        RoleSession session = new RoleSession(hubs, hub, instance, link, nodeId);
        return request -> switch (request) {
            case WorkflowRequest.Call asked when WorkflowMessage.of(asked.body()) instanceof WorkflowMessage.Call call ->
                    calls.answer(call).thenApply(WorkflowMessage::toReply);
            case WorkflowRequest.Serve serve when instance.kind() == RoleKind.WORKFLOW -> session.serve(serve.taskNames());
            case WorkflowRequest.Drain drain -> drained(session);
            default -> RequestException.failed("this instance cannot ask that");
        };
    }

    private static CompletionStage<Reply> drained(RoleSession session) {
        session.drain();
        return CompletableFuture.completedStage(Reply.DONE);
    }
}
