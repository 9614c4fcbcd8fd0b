package io.lazuli.systemtest.api;

import io.lazuli.api.workflow.BulkApi;
import io.lazuli.api.workflow.DurableEntityApi;
import io.lazuli.api.workflow.HubApi;
import io.lazuli.api.workflow.WorkflowApi;
import io.lazuli.storage.workflow.Events;
import io.lazuli.storage.workflow.WorkflowException;
import io.lazuli.storage.workflow.client.EntitySnapshot;
import io.lazuli.storage.workflow.client.HubEntities;
import io.lazuli.storage.workflow.client.Snapshot;
import io.lazuli.storage.workflow.hub.HubReply;
import io.lazuli.storage.workflow.proto.Child;
import io.lazuli.storage.workflow.proto.EntityFault;
import io.lazuli.storage.workflow.proto.EntityHead;
import io.lazuli.storage.workflow.proto.Event;
import io.lazuli.storage.workflow.proto.Failed;
import io.lazuli.storage.workflow.proto.Failure;
import io.lazuli.storage.workflow.proto.Head;
import io.lazuli.storage.workflow.proto.OperationQueue;
import io.lazuli.storage.workflow.proto.Parent;
import io.lazuli.storage.workflow.proto.QueuedLock;
import io.lazuli.storage.workflow.proto.QueuedOperation;
import io.lazuli.storage.workflow.proto.Signal;
import io.lazuli.storage.workflow.proto.Started;
import io.lazuli.storage.workflow.proto.TaskScheduled;
import io.lazuli.storage.workflow.proto.Timer;
import io.lazuli.storage.workflow.rows.History;
import io.lazuli.storage.workflow.service.manage.BulkOperations;
import io.lazuli.storage.workflow.service.manage.EntityOperations;
import io.lazuli.storage.workflow.service.manage.EntityViews;
import io.lazuli.storage.workflow.service.manage.HistoryPages;
import io.lazuli.storage.workflow.service.manage.HubOperations;
import io.lazuli.storage.workflow.service.manage.Views;
import io.lazuli.storage.workflow.service.manage.WorkflowOperations;
import io.lazuli.systemtest.api.Script.Reply;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** One hub with one workflow, whose step has failed once and runs again. To start an id that names a reason fails for that. */
record ScriptedWorkflows(Script script) {

    private static final Head HEAD = Head.newBuilder().setId("order/1").setName("order").setVersion(Events.text("2"))
            .setExecution(7).setExecutionId("e-7").setCreatedMillis(10).setUpdatedMillis(60).setEpisodeMillis(50)
            .setHistoryEvents(10).setHistoryBytes(300).addInbox(20).putTags("shop", "north").build();
    private static final TaskScheduled CHARGE = TaskScheduled.newBuilder().setName("charge").setInput(Events.text("5")).build();
    private static final Failure DECLINED = Failure.newBuilder().setType("Declined").setMessage("no money").build();
    private static final Timer PAUSE = Timer.newBuilder().setFireAt(Events.timestamp(40)).build();
    private static final History HISTORY = new History(HEAD, List.of(
            Events.episodeStarted(20),
            Events.at(10).setStarted(Started.newBuilder().setName("order").setInput(Events.text("{\"sum\":5}"))).build(),
            Events.at(20).setId(0).setTaskScheduled(CHARGE).build(),
            Events.episodeStarted(30),
            Events.at(25).setTaskFailed(Failed.newBuilder().setFailure(DECLINED)).build(),
            Events.at(30).setId(1).setTimerCreated(PAUSE).build(),
            Events.episodeStarted(50),
            Events.at(40).setTimerFired(PAUSE.toBuilder().setTimerId(1)).build(),
            Events.at(50).setId(2).setTaskScheduled(CHARGE).build(),
            Events.at(50).setId(3).setChildCreated(Child.newBuilder().setId("order/1/mail").setName("mail")).build()),
            List.<Event>of(Events.at(60).setSignal(Signal.newBuilder().setName("approved")).build()));
    private static final HubReply.OpenWork WORK = new HubReply.OpenWork(false, List.of(
            new HubReply.WorkView(-1, 0, 0, false, false, "", 0),
            new HubReply.WorkView(2, 55, 1, true, false, "10.0.0.7:4711", 0)));
    private static final HubApi.Hub HUB =
            new HubApi.Hub("deployment-shop", "shop", 9, 3_600, false, Map.of("Running", 1L), 320, 1,
            List.of(new HubApi.Unserved("workflow", "order", "2", "worker", 1, 60)), null, null, null);

    HubOperations hubs() {
        return script.fake(HubOperations.class, Map.of(
                "list", new HubApi.HubPage(List.of(HUB), "more"), "show", HUB, "resume", true,
                "names", new HubApi.Names(List.of(HUB.name(), "orders")),
                "workers", new HubApi.Workers(
                        List.of(new HubApi.Worker("shop/orders#0", "v2", "active", 9, 1, 2, 16, List.of("order"), 1)), null),
                "create", (Reply) given -> {
                    HubApi.CreateHub request = (HubApi.CreateHub) given[0];
                    return new HubApi.Created("orders", request.retentionSeconds() == null, 3_600, request.stepTimeoutSeconds(),
                            request.maxItemMib());
                },
                "token", new HubApi.Token("lzw1.shop.orders.r.99.signature", "shop", "orders", List.of("read"), 2, 99L)));
    }

    /** One that is locked, and whose holder's call no worker takes. */
    EntityOperations entities() {
        Parent holder = Parent.newBuilder().setId("order/1").build();
        EntityHead head = EntityHead.newBuilder().setId("@account@a/1").setModifiedMillis(20).setStateful(true).setStateBytes(2)
                .setHolder(holder).setLockedMillis(30).setHolderQueue(OperationQueue.newBuilder().setTo(1)).setLockRequests(1)
                .setLastFault(EntityFault.newBuilder().setOperation("add").setMessage("Error: no number").setMillis(20)).build();
        HubEntities.Waiting waiting = new HubEntities.Waiting(
                List.of(QueuedOperation.newBuilder().setName("add").setInput(Events.text("5")).setCall(true).setSender(holder)
                        .setMillis(40).build()),
                List.of(QueuedLock.newBuilder().setHolder(Parent.newBuilder().setId("order/2")).setSinceMillis(50).build()));
        DurableEntityApi.EntityDetail detail = EntityViews.detail(
                new EntitySnapshot(head, Optional.of("12")), waiting, new HubReply.OpenWork(false, WORK.items().subList(0, 1)));
        return script.fake(EntityOperations.class, Map.of("show", detail, "clean", new DurableEntityApi.Cleaned(1, "more"),
                "list", new DurableEntityApi.EntityPage(List.of(detail.entity()), "more")));
    }

    BulkOperations bulk() {
        BulkApi.Report report = new BulkApi.Report(1, 1, 1, List.of(new BulkApi.Example("order/2", "it is Completed by now")),
                List.of(new BulkApi.Example("order/3", "because")));
        return script.fake(BulkOperations.class, Map.of("signal", report, "terminate", report, "rewind", report,
                "select", new BulkApi.Selected(List.of(new BulkApi.Stamped("order/1", "10_7_3")), 2, "more")));
    }

    WorkflowOperations workflows() {
        Map<String, Object> replies = new HashMap<>(Map.of(
                "signal", true, "cancel", true, "terminate", true, "suspend", true, "resume", false,
                "purge", new WorkflowApi.Purged(2, null), "purgeFinished", new WorkflowApi.Purged(1_000, "more")));
        replies.put("list", new WorkflowApi.WorkflowPage(List.of(Views.summary(
                new Snapshot(HEAD, Optional.empty(), Optional.empty(), Optional.empty()),
                List.of(new HubReply.LaneView(true, "order", "2", false, false, false, 1, 60)))), "more", null));
        replies.put("restart", "order/2");
        replies.put("children", new WorkflowApi.ChildPage(List.of(new WorkflowApi.Descendant(0, new WorkflowApi.Summary(
                "order/1/mail", "mail", null, "Running", 50, 50, null, "order/1", false, null), false, true)), "more"));
        replies.put("show", (Reply) given ->
                Views.detail(HISTORY, Optional.of("\"paying\""), WORK, true, (WorkflowApi.ShowWorkflow) given[0]));
        replies.put("history", (Reply) given -> {
            WorkflowApi.ReadHistory request = (WorkflowApi.ReadHistory) given[0];
            return HistoryPages.page(HISTORY, request.marker(), request.maxResults());
        });
        replies.put("start", (Reply) given -> {
            String id = ((WorkflowApi.StartWorkflow) given[0]).id();
            if (id.matches("[A-Z_]+")) {
                throw new WorkflowException(WorkflowException.Reason.valueOf(id), "because");
            }
            return "order/1";
        });
        return script.fake(WorkflowOperations.class, replies);
    }
}
