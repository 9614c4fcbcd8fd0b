package io.lazuli.kernel.files;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;

/** Turns any texts into one line of ASCII for a {@link CheckedLine}, and back. */
final class EncodedWords {

    private EncodedWords() {}

    static String join(List<?> words) {
        return String.join(" ", words.stream().map(word -> URLEncoder.encode(word.toString(), StandardCharsets.UTF_8)).toList());
    }

    /** @throws IllegalArgumentException if an escape is malformed */
    static List<String> split(String line) {
        return Stream.of(line.split(" ", -1)).map(word -> URLDecoder.decode(word, StandardCharsets.UTF_8)).toList();
    }
}
