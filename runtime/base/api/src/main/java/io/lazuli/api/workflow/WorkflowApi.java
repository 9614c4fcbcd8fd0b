package io.lazuli.api.workflow;

import io.lazuli.api.Endpoint;
import io.lazuli.api.InBody;
import io.lazuli.api.InPath;
import io.lazuli.api.InQuery;
import io.lazuli.api.Name;
import io.lazuli.api.Named;
import io.lazuli.api.Omittable;
import io.lazuli.api.Permission;
import io.lazuli.api.Range;
import io.lazuli.api.Reveals;
import io.lazuli.api.Target;
import java.util.List;
import java.util.Map;

/**
 * The workflows of a hub. An id travels in the query, because it may be any text, also {@code ..}. Payloads travel as text, so
 * that no number is rounded. An empty body is no payload.
 */
public final class WorkflowApi {

    public static final int MAX_PAYLOAD_BYTES = 1 << 20;
    public static final int MAX_PAGE = 1_000;
    public static final int MAX_HISTORY_PAGE = 10_000;
    /** Of a {@link Filter}. Each is one more index to read. */
    public static final int MAX_FILTER_TAGS = 16;

    /** The end of the year 9999. */
    static final long MAX_TIME_MILLIS = 253_402_300_799_000L;

    private static final String ALL = HubApi.HUB + "/workflows";
    private static final String ONE = HubApi.HUB + "/workflow";

    public static final Endpoint<ListWorkflows, WorkflowPage> LIST = Endpoint.get(
            ALL, Permission.OPERATE, ListWorkflows.class, WorkflowPage.class,
            "Lists workflows: the newest first, or by id if a prefix is given").revealing(Reveals.DATA).on(Target.ACCOUNT);
    public static final Endpoint<StartWorkflow, WorkflowId> START = Endpoint.post(
            ALL, Permission.OPERATE, StartWorkflow.class, WorkflowId.class, "Starts a workflow, unless its id is taken")
            .answering(201).on(Target.ACCOUNT);
    public static final Endpoint<PurgeFinished, Purged> PURGE_FINISHED = Endpoint.delete(
            ALL, Permission.OPERATE, PurgeFinished.class, Purged.class, "Deletes a page of finished workflows")
            .on(Target.ACCOUNT);
    public static final Endpoint<ShowWorkflow, WorkflowDetail> SHOW = Endpoint.get(
            ONE, Permission.OPERATE, ShowWorkflow.class, WorkflowDetail.class,
            "Shows a workflow, what it waits for, and a part of its timeline").revealing(Reveals.DATA).on(Target.ACCOUNT);
    public static final Endpoint<PurgeWorkflow, Purged> PURGE = Endpoint.delete(
            ONE, Permission.OPERATE, PurgeWorkflow.class, Purged.class, "Deletes a workflow that has finished")
            .on(Target.ACCOUNT);
    public static final Endpoint<ReadHistory, HistoryPage> HISTORY = Endpoint.get(
            ONE + "/history", Permission.OPERATE, ReadHistory.class, HistoryPage.class,
            "Lists the events of a workflow's present execution").revealing(Reveals.DATA).on(Target.ACCOUNT);
    public static final Endpoint<SendSignal, Changed> SIGNAL = Endpoint.post(
            ONE + "/signal", Permission.OPERATE, SendSignal.class, Changed.class, "Sends a signal to an open workflow")
            .on(Target.ACCOUNT);
    public static final Endpoint<WithReason, Changed> CANCEL = Endpoint.post(
            ONE + "/cancel", Permission.OPERATE, WithReason.class, Changed.class,
            "Asks the workflow of a role to compensate its steps and end").on(Target.ACCOUNT);
    public static final Endpoint<Terminate, Changed> TERMINATE = Endpoint.post(
            ONE + "/terminate", Permission.OPERATE, Terminate.class, Changed.class,
            "Ends a workflow at once, without its code").on(Target.ACCOUNT);
    public static final Endpoint<WithReason, Changed> SUSPEND = Endpoint.post(
            ONE + "/suspend", Permission.OPERATE, WithReason.class, Changed.class, "Keeps new events from a workflow")
            .on(Target.ACCOUNT);
    public static final Endpoint<WithReason, Changed> RESUME = Endpoint.post(
            ONE + "/resume", Permission.OPERATE, WithReason.class, Changed.class, "Lets a suspended or held workflow go on")
            .on(Target.ACCOUNT);
    public static final Endpoint<WithReason, Changed> REWIND = Endpoint.post(
            ONE + "/rewind", Permission.OPERATE, WithReason.class, Changed.class,
            "Lets a failed workflow go on, with its failed children").on(Target.ACCOUNT);
    public static final Endpoint<Restart, WorkflowId> RESTART = Endpoint.post(
            ONE + "/restart", Permission.OPERATE, Restart.class, WorkflowId.class,
            "Starts a workflow anew with its last input. Under the same id, that deletes its history").answering(201)
            .on(Target.ACCOUNT);
    public static final Endpoint<ListChildren, ChildPage> CHILDREN = Endpoint.get(
            ONE + "/children", Permission.OPERATE, ListChildren.class, ChildPage.class,
            "Lists the children of all rounds of a workflow, the newest first, each followed by its first descendants")
            .revealing(Reveals.DATA).on(Target.ACCOUNT);

    private WorkflowApi() {}

    /** A workflow must meet all conditions. */
    public record Filter(
            @InQuery(value = "Such as Running or Failed; all if none is given", name = "status") List<String> statuses,
            @InQuery(value = "Only workflows of this name, in any letter case", fallback = "") String name,
            @InQuery(value = "Only ids that begin so", fallback = "") String prefix,
            @InQuery(value = "The first time of creation that counts", ignoresEmpty = true) @Range Long fromMillis,
            @InQuery(value = "The last one", ignoresEmpty = true) @Range(max = Long.MAX_VALUE - 1) Long toMillis,
            @InQuery(value = "KEY=VALUE; a workflow must have each", name = "tag") List<String> tags) {}

    public record ListWorkflows(
            @InPath @Named(Name.ACCOUNT) String account,
            @InPath String hub,
            @InQuery Filter filter,
            @InQuery(fallback = "100") @Range(min = 1, max = MAX_PAGE) Integer maxResults,
            @InQuery(value = "The nextMarker of the page before", fallback = "") String marker) {}

    /**
     * It may be short or empty, and still have a next one.
     *
     * @param tags those of the filter. A node of an earlier version ignores them, and answers without them
     */
    public record WorkflowPage(List<Summary> workflows, @Omittable String nextMarker, @Omittable List<String> tags) {}

    /**
     * @param status as in {@link WorkflowDetail}
     * @param unserved whether it has events for a worker, and none that is connected serves its name
     * @param problem why it has failed or is held, in short
     */
    public record Summary(String id, String name, @Omittable String version, String status, long createdMillis,
            long updatedMillis, @Omittable Long completedMillis, @Omittable String parentId, boolean unserved,
            @Omittable String problem) {}

    public record StartWorkflow(
            @InPath @Named(Name.ACCOUNT) String account,
            @InPath String hub,
            @InQuery(fallback = "") String name,
            @InQuery(value = "Empty for a random one", fallback = "") String id,
            @InQuery(ignoresEmpty = true) String version,
            @InQuery(value = "It stays Pending until then", ignoresEmpty = true)
            @Range(max = MAX_TIME_MILLIS) Long startAtMillis,
            @InQuery(value = "KEY=VALUE", name = "tag") List<String> tags,
            @InQuery(value = "Whether a finished workflow of this id is replaced", fallback = "false") Boolean replace,
            @InBody(value = "The input", optional = true, maxBytes = MAX_PAYLOAD_BYTES) byte[] input) {}

    public record WorkflowId(String id) {}

    public record Restart(
            @InPath @Named(Name.ACCOUNT) String account,
            @InPath String hub,
            @InQuery(fallback = "") String id,
            @InQuery(value = "Whether it gets a random id, so that the workflow stays", fallback = "false") Boolean newId) {}

    public record ListChildren(
            @InPath @Named(Name.ACCOUNT) String account,
            @InPath String hub,
            @InQuery(fallback = "") String id,
            @InQuery(value = "Of its own children", fallback = "50") @Range(min = 1, max = MAX_PAGE) Integer maxResults,
            @InQuery(value = "The nextMarker of the page before", fallback = "") String marker) {}

    /** It may be short or empty, and still have a next one. */
    public record ChildPage(List<Descendant> children, @Omittable String nextMarker) {}

    /**
     * @param depth 0 for a child, 1 for a child of that, and so on
     * @param earlierRound whether its parent has continued as new since it started this one
     * @param moreChildren whether the page may lack children of it. A request for its own id has them
     */
    public record Descendant(int depth, Summary workflow, boolean earlierRound, boolean moreChildren) {}

    public record ShowWorkflow(
            @InPath @Named(Name.ACCOUNT) String account,
            @InPath String hub,
            @InQuery(fallback = "") String id,
            @InQuery(value = "Whether the answer waits for the workflow's end, for up to 10 s",
                    fallback = "false") Boolean awaitEnd,
            @InQuery(value = "The index of the first entry of the timeline; without it, the last ones", ignoresEmpty = true)
            @Range Integer from,
            @InQuery(fallback = "100") @Range(max = MAX_PAGE) Integer maxEntries) {}

    public record ReadHistory(
            @InPath @Named(Name.ACCOUNT) String account,
            @InPath String hub,
            @InQuery(fallback = "") String id,
            @InQuery(fallback = "1000") @Range(min = 1, max = MAX_HISTORY_PAGE) Integer maxResults,
            @InQuery(value = "The nextMarker of the page before", fallback = "") String marker) {}

    /**
     * A page also ends behind 4 MiB of events.
     *
     * @param inbox the events that no episode has taken yet; only the last page has them
     */
    public record HistoryPage(String executionId, List<HistoryEvent> history, List<HistoryEvent> inbox,
            @Omittable String nextMarker) {}

    /**
     * @param type Started, EpisodeStarted, TaskScheduled, TaskCompleted, TaskFailed, TimerCreated, TimerFired, ChildCreated,
     *     ChildCompleted, ChildFailed, SignalSent, Signal, Suspended, Resumed, Rewound, LimitExceeded, Terminated or Ended;
     *     or EntitySignaled, EntityCalled, EntityCompleted, EntityFailed, LockRequested, LockGranted or UnlockSent
     * @param step the id of the action that it is or answers
     * @param workflowId of a child, or of the receiver of a signal
     * @param status with which the workflow has ended
     * @param entityIds of the durable entities that it addresses
     */
    public record HistoryEvent(String type, long timeMillis, @Omittable Integer step, @Omittable String name,
            @Omittable String version, @Omittable String payload, @Omittable Failure failure, @Omittable Long fireAtMillis,
            @Omittable String workflowId, @Omittable Map<String, String> tags, @Omittable String status,
            @Omittable List<String> entityIds) {}

    public record SendSignal(
            @InPath @Named(Name.ACCOUNT) String account,
            @InPath String hub,
            @InQuery(fallback = "") String id,
            @InQuery(fallback = "") String name,
            @InBody(value = "The payload", optional = true, maxBytes = MAX_PAYLOAD_BYTES) byte[] payload) {}

    public record WithReason(
            @InPath @Named(Name.ACCOUNT) String account,
            @InPath String hub,
            @InQuery(fallback = "") String id,
            @InBody(optional = true) Remark remark) {}

    /** @param reason for people; empty for none */
    public record Remark(String reason) {}

    public record Terminate(
            @InPath @Named(Name.ACCOUNT) String account,
            @InPath String hub,
            @InQuery(fallback = "") String id,
            @InQuery(value = "Whether its open children end too", fallback = "true") Boolean recursive,
            @InBody(optional = true) Remark remark) {}

    public record PurgeWorkflow(
            @InPath @Named(Name.ACCOUNT) String account,
            @InPath String hub,
            @InQuery(fallback = "") String id,
            @InQuery(value = "Whether its finished children go too", fallback = "true") Boolean recursive) {}

    public record PurgeFinished(
            @InPath @Named(Name.ACCOUNT) String account,
            @InPath String hub,
            @InQuery(value = "Such as Failed; all finished ones if none is given", name = "status") List<String> statuses,
            @InQuery(value = "For how long they must have been finished. It must be given", ignoresEmpty = true)
            @Range(max = HubApi.MAX_SECONDS) Long olderThanSeconds,
            @InQuery(value = "Whether their finished children go too", fallback = "true") Boolean recursive,
            @InQuery(value = "The nextMarker of the answer before", fallback = "") String marker) {}

    /** @param nextMarker if more may be left */
    public record Purged(int purged, @Omittable String nextMarker) {}
}
