package io.lazuli.packing.dockerfile;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A {@code COPY} or {@code ADD} for buildah, which expands the quotes and variables of its words.
 *
 * @param flags without {@code --from}
 * @param from what buildah calls the stage, image or further context; empty for the build's context
 * @param json whether the words are written as an array
 */
record CopyStep(String keyword, List<String> flags, String from, List<String> sources, String destination, boolean json) {

    CopyStep withSources(List<String> others) {
        return new CopyStep(keyword, flags, from, others, destination, json);
    }

    String text() {
        List<String> words = Stream.concat(sources.stream(), Stream.of(destination)).toList();
        ArrayNode array = JsonNodeFactory.instance.arrayNode();
        words.forEach(array::add);
        return keyword + " " + flags.stream().map(flag -> flag + " ").collect(Collectors.joining())
                + (from.isEmpty() ? "" : "--from=" + from + " ") + (json ? array.toString() : String.join(" ", words));
    }
}
