package io.lazuli.api.monitor;

import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.api.Empty;
import io.lazuli.api.Endpoint;
import io.lazuli.api.InPath;
import io.lazuli.api.InQuery;
import io.lazuli.api.Permission;
import io.lazuli.api.Range;
import io.lazuli.api.Reveals;
import java.util.Map;

/** The questions of {@code lazuli doctor} and {@code lazuli support-bundle} to the nodes. */
public final class DiagnosisApi {

    public static final Endpoint<Empty, Members> MEMBERS = Endpoint.get(
            "/diagnosis", Permission.READ, Empty.class, Members.class, "Lists the members with their highest format levels");
    public static final Endpoint<Question, JsonNode> ASK = Endpoint.get(
            "/diagnosis/{node}/{topic}", Permission.OPERATE, Question.class, JsonNode.class,
            "Asks one node about itself; the form of the answer depends on the topic").revealing(Reveals.DATA);

    private DiagnosisApi() {}

    /** @param node the one that answers */
    public record Members(String node, Map<String, Integer> formatLevels) {}

    public record Question(
            @InPath String node,
            @InPath String topic,
            @InQuery(value = "Of the text to go on with; for the topic facts, the salt of digests", fallback = "") String id,
            @InQuery(fallback = "0") @Range Long offset) {}
}
