package io.lazuli.api.entity;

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

/** Commands to entities and actors. Their JSON travels as text, so that no number is rounded. */
public final class EntityApi {

    public static final Endpoint<ListKeys, Keys> LIST = Endpoint.get(
            "/deployments/{name}/entities/{role}", Permission.OPERATE, ListKeys.class, Keys.class,
            "Lists the live keys of an entity role, or shows one with its state").revealing(Reveals.DATA).on(Target.DEPLOYMENT);
    public static final Endpoint<Ask, Answered> ASK = Endpoint.post(
            "/deployments/{name}/entities/{role}", Permission.OPERATE, Ask.class, Answered.class,
            "Sends a command to an entity or an actor, once").revealing(Reveals.DATA).on(Target.DEPLOYMENT);
    public static final Endpoint<ReadStored, Stored> STORED = Endpoint.get(
            "/deployments/{name}/entities/{role}/stored", Permission.OPERATE, ReadStored.class, Stored.class,
            "Shows the reminders and the last events of a key, without waking it").revealing(Reveals.DATA).on(Target.DEPLOYMENT);

    /** Of one answer. */
    public static final int MAX_EVENTS = 100;

    private EntityApi() {}

    public record ListKeys(
            @InQuery(value = "Empty for all", fallback = "") String key,
            @InQuery(value = "Whether the key is asked for its state, which wakes it", fallback = "true") Boolean state,
            @InPath @Named(Name.DEPLOYMENT) String name,
            @InPath @Named(Name.ROLE) String role) {}

    /**
     * @param live all of them, of which {@code keys} has the most notable
     * @param state of the key that was asked for, if the role has a command that tells it
     */
    public record Keys(int live, int unservedShards, List<Key> keys, @Omittable String state, @Omittable String stateError) {}

    /** @param mailbox commands that wait or are not answered yet */
    public record Key(String key, boolean live, String node, int instance, int mailbox, long idleMillis, String lastError) {}

    public record ReadStored(
            @InPath @Named(Name.DEPLOYMENT) String name,
            @InPath @Named(Name.ROLE) String role,
            @InQuery(fallback = "") String key,
            @InQuery(value = "How many events at most", fallback = "20") @Range(max = MAX_EVENTS) Integer events,
            @InQuery("Only events with a lower sequence number") @Range(min = 1) Long before) {}

    /**
     * @param reminders the earliest first; with {@code moreReminders}, those with the first names
     * @param events the newest first
     * @param moreEvents whether earlier ones are stored; false if none was asked for
     */
    public record Stored(List<Reminder> reminders, boolean moreReminders, List<Event> events, boolean moreEvents) {}

    /** @param attempts how often it has come without being handled */
    public record Reminder(String name, long dueMillis, int attempts, Content command) {}

    /**
     * @param type the simple name of its class
     * @param durableState whether it is the state of a {@code DurableStateBehavior}, whose revision is the sequence number
     */
    public record Event(long sequenceNr, long atMillis, String type, boolean durableState, Content data) {}

    /**
     * @param format {@code json}, {@code text} or {@code hex}
     * @param sizeBytes of the whole, as it is stored
     * @param cut whether {@code text} is only its beginning
     */
    public record Content(String format, String text, int sizeBytes, boolean cut) {}

    public record Ask(
            @InPath @Named(Name.DEPLOYMENT) String name,
            @InPath @Named(Name.ROLE) String role,
            @InQuery(fallback = "") String key,
            @InQuery(fallback = "10000") @Range(min = 1) Integer timeoutMillis,
            @InBody(value = "The command in JSON", optional = true) byte[] command) {}

    public record Answered(String answer) {}
}
