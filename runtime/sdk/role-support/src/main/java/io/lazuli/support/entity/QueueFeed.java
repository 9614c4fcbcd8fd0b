package io.lazuli.support.entity;

import io.lazuli.role.EntityException.Reason;
import io.lazuli.role.QueueRole;
import io.lazuli.role.RoleContext;
import io.lazuli.role.RoleMessage;
import io.lazuli.role.delivery.Attempts;
import io.lazuli.support.json.Json;
import io.lazuli.support.link.Reply;
import java.nio.charset.CharacterCodingException;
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
        Object key;
        try {
            key = json.read(command, Object.class) instanceof Map<?, ?> object ? object.get("key") : null;
        } catch (IllegalArgumentException e) {
            refuseBase64(message, json);
            throw e;
        }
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

    /** Names the cause if a message that is no command is Base64 of JSON. Many words are Base64 too, so it is never decoded. */
    static void refuseBase64(RoleMessage message, Json json) {
        try {
            json.read(Attempts.decode(message.text()).getBytes(StandardCharsets.UTF_8), Object.class);
        } catch (IllegalArgumentException | CharacterCodingException otherCause) {
            return;
        }
        throw new IllegalArgumentException("the message is Base64 of JSON; send the JSON itself, or set encoding = base64");
    }
}
