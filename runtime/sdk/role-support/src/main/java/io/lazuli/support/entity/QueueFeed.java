package io.lazuli.support.entity;

import io.lazuli.role.EntityException.Reason;
import io.lazuli.role.QueueRole;
import io.lazuli.role.RoleContext;
import io.lazuli.role.RoleMessage;
import io.lazuli.support.json.Json;
import io.lazuli.support.link.Reply;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/** Hands the messages of a queue to the keys that they name. A refusal is an answer, so its message is deleted too. */
public record QueueFeed(EntityClient client, Json json) implements QueueRole {

    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    @Override
    public void onMessage(RoleMessage message, RoleContext context) {
        byte[] command = message.text().getBytes(StandardCharsets.UTF_8);
        Object key = json.read(command, Object.class) instanceof Map<?, ?> object ? object.get("key") : null;
        if (!(key instanceof String || key instanceof Integer || key instanceof Long)) {
            throw new IllegalArgumentException("a message for an entity is a JSON object with \"key\" and \"type\"");
        }
        Reply.Result result = client.call(context.role(), key.toString(), command, TIMEOUT);
        if (result.failure().equals(Optional.of(Reason.REFUSED))) {
            context.logger().log(System.Logger.Level.INFO,
                    "key '" + key + "' has refused message " + message.id() + ": " + result.text());
        } else {
            result.orThrow();
        }
    }
}
