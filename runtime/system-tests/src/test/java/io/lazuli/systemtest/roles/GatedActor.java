package io.lazuli.systemtest.roles;

import io.lazuli.role.ActorRole;
import io.lazuli.role.RoleContext;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Blocks in each command until the test's server answers, and throws if that says so. */
public final class GatedActor implements ActorRole<GatedActor.Pass> {

    public record Pass(String gate) {}

    @Override
    public Behavior<Pass> behavior(RoleContext context) {
        return Behaviors.receiveMessage(pass -> {
            try (InputStream answer = URI.create(context.setting("gates") + pass.gate()).toURL().openStream()) {
                if (new String(answer.readAllBytes(), StandardCharsets.UTF_8).equals("throw")) {
                    throw new IllegalStateException("the gate has said so");
                }
                return Behaviors.same();
            }
        });
    }
}
