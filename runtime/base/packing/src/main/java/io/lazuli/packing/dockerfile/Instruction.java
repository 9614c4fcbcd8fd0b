package io.lazuli.packing.dockerfile;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.lazuli.packing.PackingException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One instruction, with its continuation lines joined.
 *
 * @param line at which it begins, from 1
 * @param keyword in upper case
 * @param flags such as {@code --from=build}, as they are written
 */
record Instruction(int line, String keyword, List<String> flags, String arguments, List<HereDocument> documents) {

    private static final ObjectMapper JSON = new ObjectMapper().enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

    /**
     * @param marker the word that announces it, such as {@code <<-"EOF"}
     * @param content without the tabs that {@code <<-} strips
     */
    record HereDocument(String marker, String name, String content) {

        boolean expands() {
            return marker.chars().noneMatch(c -> c == '"' || c == '\'' || c == '\\');
        }
    }

    List<String> flagValues(String name) {
        return flags.stream().filter(flag -> flag.startsWith(name + "=")).map(flag -> flag.substring(name.length() + 1)).toList();
    }

    List<String> flagsWithout(String... names) {
        return flags.stream().filter(flag -> !List.of(names).contains(flag.split("=", 2)[0])).toList();
    }

    /** The words of the exec form. Anything that is no JSON is the shell form. */
    Optional<List<String>> execForm() {
        try {
            return arguments.startsWith("[")
                    ? Optional.of(Stream.of(JSON.readValue(arguments, String[].class)).map(String::valueOf).toList())
                    : Optional.empty();
        } catch (JsonProcessingException shellForm) {
            return Optional.empty();
        }
    }

    String textWith(List<String> otherFlags, String otherArguments) {
        return keyword + " " + otherFlags.stream().map(flag -> flag + " ").collect(Collectors.joining()) + otherArguments;
    }

    PackingException refusal(String why) {
        return new PackingException("line " + line + ": " + why);
    }
}
