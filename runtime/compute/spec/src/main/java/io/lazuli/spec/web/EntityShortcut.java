package io.lazuli.spec.web;

import io.lazuli.support.entity.HttpCommands;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** Takes commands to entities from the gateway of the same node, which saves them the way through a role host's HTTP server. */
@FunctionalInterface
public interface EntityShortcut {

    EntityShortcut NONE = (role, target, command) -> Optional.empty();

    /** @param instance that has the key, such as {@code cart/1}; empty if none is known */
    record Answer(HttpCommands.Response response, String instance) {}

    /**
     * Returns at once, and the stage never fails.
     *
     * @param target the path and query of a POST, as an instance would get them
     * @return empty unless it is plainly a valid and allowed command. An instance answers all others.
     */
    Optional<CompletionStage<Answer>> offer(WebRoleInfo role, String target, byte[] command);
}
