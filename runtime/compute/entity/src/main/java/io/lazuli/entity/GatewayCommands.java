package io.lazuli.entity;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.StreamReadConstraints;
import io.lazuli.spec.web.EntityShortcut;
import io.lazuli.spec.web.WebRoleInfo;
import io.lazuli.support.entity.HttpCommands;
import io.lazuli.support.jackson.JacksonJson;
import io.lazuli.support.json.Json;
import io.lazuli.support.link.EntityRequest;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.regex.Pattern;

/** Hands the gateway's commands to the routers. It refuses nothing, so refusals are worded in one place: the role host. */
final class GatewayCommands implements EntityShortcut {

    /** What every reader of URLs takes for a path without a query. */
    private static final Pattern PLAIN_KEY = Pattern.compile("[-\\w.~!$&'()*+,;=:@/%]+");
    /** The parser remembers thousands of names, which strangers choose. */
    private static final int MAX_NAME_BYTES = 64;

    private final EntityCalls calls;
    private final Map<ShardId, ShardRouter.Located> located;

    /** A node without entities does not load these. */
    private static final class Lazy {
        static final Json JSON = new JacksonJson(Lazy.class.getClassLoader(), (role, key) -> null);
        static final JsonFactory PARSERS = JsonFactory.builder().disable(JsonFactory.Feature.INTERN_FIELD_NAMES)
                .streamReadConstraints(StreamReadConstraints.builder().maxNameLength(MAX_NAME_BYTES).build()).build();
    }

    GatewayCommands(EntityCalls calls, Map<ShardId, ShardRouter.Located> located) {
        this.calls = calls;
        this.located = located;
    }

    @Override
    public Optional<CompletionStage<Answer>> offer(WebRoleInfo role, String target, byte[] command) {
        return allowedKey(role, target, command).map(key -> {
            ShardId id = ShardId.ofKey(role.deployment(), role.role(), key);
            return calls.call(new EntityRequest.Call(role.role(), key, command, HttpCommands.TIMEOUT.toMillis()), valid -> id)
                    .thenApply(result -> new Answer(HttpCommands.response(result, Lazy.JSON),
                            Optional.ofNullable(located.get(id)).map(ShardRouter.Located::instance).orElse("")));
        });
    }

    static Optional<String> allowedKey(WebRoleInfo role, String target, byte[] command) {
        String prefix = "/" + role.role() + "/";
        if (!target.startsWith(prefix) || !PLAIN_KEY.matcher(target).region(prefix.length(), target.length()).matches()) {
            return Optional.empty();
        }
        try (JsonParser parser = Lazy.PARSERS.createParser(command)) {
            return JacksonJson.typeIn(parser).filter(role.commands()::contains)
                    .map(allowed -> HttpCommands.key(target.substring(prefix.length())));
        } catch (IOException | IllegalArgumentException leftToTheRoleHost) {
            return Optional.empty();
        }
    }
}
