package io.lazuli.monitor.diagnosis;

import io.lazuli.admin.AdminErrors;
import io.lazuli.admin.Answer;
import io.lazuli.admin.Parameters;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Passes the questions of {@code lazuli doctor} and {@code lazuli support-bundle} on to the nodes. Keeps no state. */
public final class DiagnosisRoutes {

    private static final int MAX_WORD_LENGTH = 200;

    private final DiagnosisOperations diagnosis;

    public DiagnosisRoutes(DiagnosisOperations diagnosis) {
        this.diagnosis = diagnosis;
    }

    public CompletionStage<Answer> members(RoutingContext request) {
        JsonObject levels = new JsonObject();
        diagnosis.formatLevels().forEach(levels::put);
        return CompletableFuture.completedStage(
                Answer.ok(new JsonObject().put("node", diagnosis.ownNode()).put("formatLevels", levels)));
    }

    public CompletionStage<Answer> ask(RoutingContext request) {
        return diagnosis.ask(
                        word("node", request.pathParam("node")), word("topic", request.pathParam("topic")),
                        word("id", Parameters.text(request, "id", "")),
                        Parameters.number(request, "offset", 0, 0, Long.MAX_VALUE))
                .thenApply(json -> Answer.ok(new JsonObject(json)));
    }

    private static String word(String name, String value) {
        if (value.length() > MAX_WORD_LENGTH) {
            throw AdminErrors.invalid("'" + name + "' has more than " + MAX_WORD_LENGTH + " characters");
        }
        return value;
    }
}
