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

/**
 * The durable entities of a hub. An id is {@code @name@key}, and a request may leave out its first @. Ids and payloads travel as
 * in {@link WorkflowApi}.
 */
public final class DurableEntityApi {

    private static final String ALL = HubApi.HUB + "/entities";
    private static final String ONE = HubApi.HUB + "/entity";

    public static final Endpoint<ListEntities, EntityPage> LIST = Endpoint.get(
            ALL, Permission.OPERATE, ListEntities.class, EntityPage.class,
            "Lists durable entities in the order of their ids").revealing(Reveals.DATA).on(Target.ACCOUNT);
    public static final Endpoint<CleanEntities, Cleaned> CLEAN = Endpoint.post(
            ALL + "/clean", Permission.OPERATE, CleanEntities.class, Cleaned.class,
            "Releases the orphaned locks of a page of durable entities").on(Target.ACCOUNT);
    public static final Endpoint<OfEntity, EntityDetail> SHOW = Endpoint.get(
            ONE, Permission.OPERATE, OfEntity.class, EntityDetail.class,
            "Shows a durable entity with its state, its lock, and what waits").revealing(Reveals.DATA).on(Target.ACCOUNT);
    public static final Endpoint<OfEntity, Changed> DELETE = Endpoint.delete(
            ONE, Permission.OPERATE, OfEntity.class, Changed.class,
            "Deletes the state and the waiting operations of a durable entity that is not locked").on(Target.ACCOUNT);
    public static final Endpoint<SignalEntity, Changed> SIGNAL = Endpoint.post(
            ONE + "/signal", Permission.OPERATE, SignalEntity.class, Changed.class,
            "Sends an operation to a durable entity, which need not exist").on(Target.ACCOUNT);

    private DurableEntityApi() {}

    /** An entity must meet all conditions. */
    public record ListEntities(
            @InPath @Named(Name.ACCOUNT) String account,
            @InPath String hub,
            @InQuery(value = "Only entities of this name, in any letter case", fallback = "") String name,
            @InQuery(value = "Only ids that begin so; not together with a name", fallback = "") String prefix,
            @InQuery(value = "Only those that a workflow has locked", fallback = "false") Boolean locked,
            @InQuery(value = "Only those with waiting operations or lock requests", fallback = "false") Boolean waiting,
            @InQuery(fallback = "100") @Range(min = 1, max = WorkflowApi.MAX_PAGE) Integer maxResults,
            @InQuery(value = "The nextMarker of the page before", fallback = "") String marker) {}

    /** It may be short or empty, and still have a next one. */
    public record EntityPage(List<EntitySummary> entities, @Omittable String nextMarker) {}

    /**
     * @param stateBytes null if it has no state
     * @param lockedBy the id of the workflow that has held its lock since {@code lockedMillis}
     * @param waitingOperations with those that run now, and without scheduled signals that are not due
     * @param unserved whether it has operations, and no connected worker serves its name
     */
    public record EntitySummary(String id, String name, String key, long modifiedMillis, @Omittable Integer stateBytes,
            @Omittable String lockedBy, @Omittable Long lockedMillis, long waitingOperations, int waitingLockRequests,
            boolean unserved, @Omittable EntityFault lastFault) {}

    /**
     * A failure that no caller has heard.
     *
     * @param operation of the signal that has failed; null if a worker has failed a whole batch
     */
    public record EntityFault(@Omittable String operation, String message, long timeMillis) {}

    public record OfEntity(
            @InPath @Named(Name.ACCOUNT) String account,
            @InPath String hub,
            @InQuery(fallback = "") String id) {}

    /**
     * @param waits of the kinds hub, worker and lock; none if the entity is idle
     * @param operations the first that wait, in the order in which they run; so are {@code lockRequests}
     */
    public record EntityDetail(EntitySummary entity, @Omittable String state, List<WorkflowDetail.Wait> waits,
            List<WaitingOperation> operations, List<LockRequest> lockRequests) {}

    /**
     * @param kind call or signal
     * @param workflowId of its sender, if that is known
     * @param shortened whether the input has lost its end
     */
    public record WaitingOperation(String kind, String name, long sinceMillis, @Omittable String workflowId,
            @Omittable String input, boolean shortened) {}

    public record LockRequest(String workflowId, long sinceMillis) {}

    public record SignalEntity(
            @InPath @Named(Name.ACCOUNT) String account,
            @InPath String hub,
            @InQuery(fallback = "") String id,
            @InQuery(fallback = "") String operation,
            @InQuery(value = "When the entity gets it; without it, at once", ignoresEmpty = true)
            @Range(max = WorkflowApi.MAX_TIME_MILLIS) Long atMillis,
            @InBody(value = "The input", optional = true, maxBytes = WorkflowApi.MAX_PAYLOAD_BYTES) byte[] input) {}

    public record CleanEntities(
            @InPath @Named(Name.ACCOUNT) String account,
            @InPath String hub,
            @InQuery(value = "The nextMarker of the answer before", fallback = "") String marker) {}

    /** @param nextMarker if more may be left */
    public record Cleaned(int releasedLocks, @Omittable String nextMarker) {}
}
