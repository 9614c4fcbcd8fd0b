package io.lazuli.cli.demo;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.OptionalLong;

/**
 * What the demonstration has shown.
 *
 * @param killed the node that was killed
 * @param queuesMillis from then until every queue took messages again; empty if one never did
 * @param instancesMillis from then until all instances were ready again; empty if one never was
 */
record Proof(
        WordTotals byCloud, WordTotals byFile, long fed, long counted, long duplicates, String killed,
        OptionalLong queuesMillis, OptionalLong instancesMillis) implements Outcome {

    /** Whether the cloud has counted what is in the file, and every line. */
    @Override
    public boolean holds() {
        return byCloud.differences(byFile).isEmpty() && fed == counted;
    }

    @Override
    public ObjectNode json() {
        ObjectNode json = JsonNodeFactory.instance.objectNode().put("equal", holds())
                .put("linesFed", fed).put("linesCounted", counted).put("duplicates", duplicates).put("killedNode", killed);
        queuesMillis.ifPresent(millis -> json.put("queuesRecoveredMillis", millis));
        instancesMillis.ifPresent(millis -> json.put("instancesRecoveredMillis", millis));
        ArrayNode words = json.putArray("words");
        byFile.top(Integer.MAX_VALUE).forEach(word ->
                words.addObject().put("word", word).put("cloud", byCloud.count(word)).put("file", byFile.count(word)));
        return json;
    }
}
