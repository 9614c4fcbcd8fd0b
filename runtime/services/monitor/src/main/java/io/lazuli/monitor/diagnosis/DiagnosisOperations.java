package io.lazuli.monitor.diagnosis;

import io.lazuli.api.ApiException;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/** What the nodes of the cloud tell of themselves for a diagnosis. */
public interface DiagnosisOperations {

    /** The id of the node that serves this API. */
    String ownNode();

    /** The highest format level that each member of the cluster understands, by its id. */
    Map<String, Integer> formatLevels();

    /**
     * Asks one node, whatever its duties. Completes with a JSON object, or fails with an {@link ApiException}.
     *
     * @param id of the text to go on with; for the topic {@code facts}, the salt of digests
     */
    CompletionStage<String> ask(String node, String topic, String id, long offset);
}
