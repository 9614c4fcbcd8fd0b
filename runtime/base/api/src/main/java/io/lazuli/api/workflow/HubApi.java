package io.lazuli.api.workflow;

import io.lazuli.api.Empty;
import io.lazuli.api.Endpoint;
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

/** The hubs of workflows, and the tokens for their port. The hub of a deployment is in the account of its project. */
public final class HubApi {

    public static final String DEFAULT_HUB = "default";
    /** Stands before the name of a deployment in the name of its hub. */
    public static final String OF_DEPLOYMENT = "deployment-";
    /** 36,500 days: the longest retention, age, or life of a token. */
    public static final long MAX_SECONDS = 36_500L * 24 * 3_600;
    /** The bounds of a hub's largest item, if it sets one. */
    public static final int MIN_ITEM_MIB = 4;
    public static final int MAX_ITEM_MIB = 64;

    static final String HUB = "/accounts/{account}/hubs/{hub}";

    public static final Endpoint<ListHubs, HubPage> LIST = Endpoint.get(
            "/accounts/{account}/hubs", Permission.READ, ListHubs.class, HubPage.class,
            "Lists hubs in the order of their names").revealing(Reveals.DATA).on(Target.ACCOUNT);
    public static final Endpoint<ListNames, Names> NAMES = Endpoint.get(
            "/accounts/{account}/hub-names", Permission.READ, ListNames.class, Names.class,
            "Lists the names of all hubs in their order, and wakes none of them").revealing(Reveals.DATA).on(Target.ACCOUNT);
    public static final Endpoint<OfHub, Hub> SHOW = Endpoint.get(
            HUB, Permission.READ, OfHub.class, Hub.class,
            "Shows a hub's counts, its workers, and the names that none of them serves").revealing(Reveals.DATA)
            .on(Target.ACCOUNT);
    public static final Endpoint<OfHub, Workers> WORKERS = Endpoint.get(
            HUB + "/workers", Permission.READ, OfHub.class, Workers.class,
            "Lists the connected workers in the order in which they have come").revealing(Reveals.DATA).on(Target.ACCOUNT);
    public static final Endpoint<CreateHub, Created> CREATE = Endpoint.put(
            HUB, Permission.OPERATE, CreateHub.class, Created.class,
            "Creates a hub, or changes the given settings of one that exists").answering(201, 200).on(Target.ACCOUNT);
    public static final Endpoint<OfHub, Empty> DELETE = Endpoint.delete(
            HUB, Permission.OWN, OfHub.class, Empty.class,
            "Deletes a hub with all its workflows and durable entities").on(Target.ACCOUNT);
    public static final Endpoint<OfHub, Changed> RESUME = Endpoint.post(
            HUB + "/resume", Permission.OPERATE, OfHub.class, Changed.class,
            "Lets a restored hub hand out work and fire timers").on(Target.ACCOUNT);
    public static final Endpoint<MakeToken, Token> TOKEN = Endpoint.post(
            "/accounts/{account}/workflow-tokens", Permission.OWN, MakeToken.class, Token.class,
            "Signs a token for the workflow port with an account key").revealing(Reveals.SECRETS).on(Target.ACCOUNT);

    private HubApi() {}

    public record ListHubs(
            @InPath @Named(Name.ACCOUNT) String account,
            @InQuery(fallback = "50") @Range(min = 1, max = 100) Integer maxResults,
            @InQuery(value = "The nextMarker of the page before", fallback = "") String marker) {}

    public record ListNames(@InPath @Named(Name.ACCOUNT) String account) {}

    /** @param names none while not all nodes know workflows */
    public record Names(List<String> names) {}

    public record HubPage(List<Hub> hubs, @Omittable String nextMarker) {}

    /**
     * @param deployment that owns it
     * @param retentionSeconds for how long finished workflows are kept
     * @param counts of its workflows by status; a status that none has is left out
     * @param bytes of all their events, and of the states and operations of durable entities
     * @param workers that are connected; null if the hub has not answered in time, and {@code unserved} is empty then
     * @param stepTimeoutSeconds as in {@link CreateHub}, if it is set; so is {@code maxItemMib}
     * @param entities null unless a durable entity of the hub has ever been addressed
     */
    public record Hub(String name, @Omittable String deployment, long createdMillis, long retentionSeconds, boolean paused,
            Map<String, Long> counts, long bytes, @Omittable Integer workers, List<Unserved> unserved,
            @Omittable Long stepTimeoutSeconds, @Omittable Integer maxItemMib, @Omittable EntityCounts entities) {}

    /**
     * @param count of the durable entities that have a state
     * @param waitingOperations without scheduled signals that are not due
     */
    public record EntityCounts(long count, long waitingOperations, long locked) {}

    /** @param unservedEntities null if there are none. Even a worker for all names may lack a durable entity */
    public record Workers(List<Worker> workers, @Omittable List<Unserved> unservedEntities) {}

    /**
     * @param label the instance of a role, or the address of a program
     * @param code the version of a role
     * @param state {@code active}; {@code draining}; {@code silent} if its node is late; or {@code isolated} while it is kept
     *     for a step that may have crashed its instance
     * @param sinceMillis when it has connected, or the hub has last moved
     * @param episodes that it works on now, with the batches of entities, as {@code steps}
     * @param names the first of the {@code nameCount} that it serves; none if it serves all. Those of entities begin with @
     */
    public record Worker(String label, @Omittable String code, String state, long sinceMillis, int episodes, int steps,
            int maxSteps, List<String> names, int nameCount) {}

    /**
     * A name whose work waits, because no connected worker takes it.
     *
     * @param kind {@code workflow}, {@code step} or {@code entity}
     * @param cause {@code worker} if none has the name, {@code held} if all their code has held the workflows, {@code large}
     *     if the histories are too large for the workers
     * @param sinceMillis of the next in line; 0 if that is not known
     */
    public record Unserved(String kind, String name, @Omittable String version, String cause, int waiting, long sinceMillis) {}

    /** A setting that is not given stays as it is. */
    public record CreateHub(
            @InPath @Named(Name.ACCOUNT) String account,
            @InPath String hub,
            @InQuery(value = "For how long finished workflows are kept; 0 for the cloud's setting", ignoresEmpty = true)
            @Range(max = MAX_SECONDS) Long retentionSeconds,
            @InQuery(value = "A step fails so long after an SDK's worker first got it; 0 for never", ignoresEmpty = true)
            @Range(max = MAX_SECONDS) Long stepTimeoutSeconds,
            @InQuery(value = "The largest item that SDKs' workers get: 4 to 64, or 0 for each SDK's default", ignoresEmpty = true)
            @Range(max = MAX_ITEM_MIB) Integer maxItemMib) {}

    /** @param created false if it existed */
    public record Created(String name, boolean created, long retentionSeconds, @Omittable Long stepTimeoutSeconds,
            @Omittable Integer maxItemMib) {}

    public record MakeToken(
            @InPath @Named(Name.ACCOUNT) String account,
            @InQuery(value = "The only hub that it is for; empty for all of the account", fallback = "") String hub,
            @InQuery(value = "read, write, work or manage; the first three if none is given", name = "right") List<String> rights,
            @InQuery(value = "For how long it is valid; without it, until its key is rolled", ignoresEmpty = true)
            @Range(min = 1, max = MAX_SECONDS) Long seconds,
            @InQuery(value = "The number of the key that signs", fallback = "1") @Range(min = 1, max = 2) Integer key) {}

    public record Token(String token, String account, @Omittable String hub, List<String> rights, int key,
            @Omittable Long expiresAtMillis) {

        /** Without the token. */
        @Override
        public String toString() {
            return "Token[" + account + "]";
        }
    }
}
