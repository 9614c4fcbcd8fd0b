package io.lazuli.api.fabric;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.api.ApiException;
import io.lazuli.api.Endpoint;
import io.lazuli.api.InBody;
import io.lazuli.api.InPath;
import io.lazuli.api.InQuery;
import io.lazuli.api.Name;
import io.lazuli.api.Named;
import io.lazuli.api.Omittable;
import io.lazuli.api.Permission;
import io.lazuli.api.Target;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;

/** The scale rules of roles. A {@link Deployment} shows them. */
public final class ScalingApi {
    public static final Endpoint<FollowRule, Accepted> FOLLOW = Endpoint.post(
            "/deployments/{name}/roles/{role}/auto-scale", Permission.OPERATE, FollowRule.class, Accepted.class,
            "Lets a role follow its scale rule; keys in the body change the rule by an update that restarts nothing")
            .answering(202, 200).on(Target.DEPLOYMENT);

    private ScalingApi() {}

    public record FollowRule(
            @InPath @Named(Name.DEPLOYMENT) String name,
            @InPath @Named(Name.ROLE) String role,
            @InQuery("Makes it safe to repeat the request: 1 to 64 letters, digits, _ and -") String requestId,
            @InBody(value = "Keys of the block 'scale' in service.conf; an empty value returns to the package's", optional = true)
            RuleKeys keys) {}

    /** Travels as {@code {"max": "5", "shrink-after": "2m"}}. A number, a list of texts and null are read too. */
    public record RuleKeys(@JsonValue Map<String, String> byKey) {
        @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
        static RuleKeys read(JsonNode body) {
            Map<String, String> keys = new LinkedHashMap<>();
            for (Map.Entry<String, JsonNode> key : body.properties()) {
                if (!key.getKey().matches("[a-z]+(-[a-z]+)*")) {
                    throw ApiException.invalid("'" + key.getKey() + "' is no key of a scale rule; they are written as in "
                            + "service.conf, such as max or shrink-after");
                }
                keys.put(key.getKey(), text(key.getKey(), key.getValue()));
            }
            return new RuleKeys(keys);
        }

        private static String text(String key, JsonNode value) {
            StringJoiner entries = new StringJoiner("; ");
            for (JsonNode entry : value.isArray() ? value : List.of(value)) {
                if (entry.isContainerNode()) {
                    throw ApiException.invalid("'" + key + "' must be a number, a text or a list of texts");
                }
                entries.add(entry.isNull() ? "" : entry.asText());
            }
            return entries.toString();
        }
    }

    /**
     * @param mode {@code following}; {@code paused} by a count that a person has set; {@code held} at zero by a budget; or
     *     {@code stopped} with its deployment
     * @param decisions oldest first; a deployment keeps the last 16 of all its roles
     */
    public record Scaling(String mode, Rule rule, List<Decision> decisions) {
        public static final String FOLLOWING = "following";
        public static final String PAUSED = "paused";
        public static final String HELD = "held";
        public static final String STOPPED = "stopped";
    }

    /**
     * What the rule does not name is null.
     *
     * @param queue whose messages count, if that is not the role's own
     * @param timetable entries such as {@code Mon-Fri 08:00-18:00 = 5}, separated by semicolons
     */
    public record Rule(
            int min, int max, @Omittable Integer messagesPerInstance, @Omittable String queue,
            @Omittable Integer requestsPerInstance, @Omittable Integer workPerInstance, @Omittable Integer cpuPercent,
            @Omittable String timetable, @Omittable String timeZone, long shrinkAfterMillis) {}

    /** @param reason one line with the numbers */
    public record Decision(long atMillis, int from, int to, String reason) {}
}
