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
import java.util.List;

/** Commands to entities and actors. Their JSON travels as text, so that no number is rounded. */
public final class EntityApi {

    public static final Endpoint<ListKeys, Keys> LIST = Endpoint.get(
            "/deployments/{name}/entities/{role}", Permission.READ, ListKeys.class, Keys.class,
            "Lists the live keys of an entity role, or shows one with its state").revealing(Reveals.DATA);
    public static final Endpoint<Ask, Answered> ASK = Endpoint.post(
            "/deployments/{name}/entities/{role}", Permission.OPERATE, Ask.class, Answered.class,
            "Sends a command to an entity or an actor, once").revealing(Reveals.DATA);

    private EntityApi() {}

    public record ListKeys(
            @InQuery(value = "Empty for all", fallback = "") String key,
            @InPath @Named(Name.DEPLOYMENT) String name,
            @InPath @Named(Name.ROLE) String role) {}

    /**
     * @param live all of them, of which {@code keys} has the most notable
     * @param state of the key that was asked for, if the role has a command that tells it
     */
    public record Keys(int live, int unservedShards, List<Key> keys, @Omittable String state, @Omittable String stateError) {}

    /** @param mailbox commands that wait or are not answered yet */
    public record Key(String key, boolean live, String node, int instance, int mailbox, long idleMillis, String lastError) {}

    public record Ask(
            @InPath @Named(Name.DEPLOYMENT) String name,
            @InPath @Named(Name.ROLE) String role,
            @InQuery(fallback = "") String key,
            @InQuery(fallback = "10000") @Range(min = 1) Integer timeoutMillis,
            @InBody(value = "The command in JSON", optional = true) byte[] command) {}

    public record Answered(String answer) {}
}
