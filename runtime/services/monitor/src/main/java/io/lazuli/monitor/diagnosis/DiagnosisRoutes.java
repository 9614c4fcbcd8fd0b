package io.lazuli.monitor.diagnosis;

import io.lazuli.api.ApiException;
import io.lazuli.api.ApiJson;
import io.lazuli.api.Routes;
import io.lazuli.api.monitor.DiagnosisApi;
import java.util.concurrent.CompletableFuture;

/** Passes the questions of {@code lazuli doctor} and {@code lazuli support-bundle} on to the nodes. */
public record DiagnosisRoutes(DiagnosisOperations diagnosis) {

    private static final int MAX_WORD_LENGTH = 200;

    public void addTo(Routes routes) {
        routes.serve(DiagnosisApi.MEMBERS, request ->
                CompletableFuture.completedStage(new DiagnosisApi.Members(diagnosis.ownNode(), diagnosis.formatLevels())));
        routes.serve(DiagnosisApi.ASK, request -> diagnosis
                .ask(word("node", request.node()), word("topic", request.topic()), word("id", request.id()), request.offset())
                .thenApply(ApiJson::tree));
    }

    private static String word(String name, String value) {
        if (value.length() > MAX_WORD_LENGTH) {
            throw ApiException.invalid("'" + name + "' has more than " + MAX_WORD_LENGTH + " characters");
        }
        return value;
    }
}
