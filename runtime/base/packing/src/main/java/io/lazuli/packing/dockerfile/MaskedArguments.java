package io.lazuli.packing.dockerfile;

import io.lazuli.kernel.config.Secrets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Keeps the values of masked arguments out of the translated Dockerfile, which the log shows, and off buildah's command line.
 * Each travels in a carrier: an argument that buildah reads from its environment, and whose name means nothing else there.
 */
final class MaskedArguments {

    private static final String CARRIER_PREFIX = "LAZULI_ARG_";
    /** Steps get these without an {@code ARG}. */
    private static final Pattern PREDEFINED = Pattern.compile("(HTTPS?|FTP|NO|ALL)_PROXY|(https?|ftp|no|all)_proxy");

    private final Map<String, String> given = new TreeMap<>();
    private final Map<String, String> carriersByValue = new HashMap<>();

    MaskedArguments(Map<String, String> arguments) {
        given.putAll(arguments);
        given.entrySet().removeIf(argument -> !Secrets.isMasked(argument.getKey(), argument.getValue()));
    }

    /** The masked ones of the given arguments, by their names. */
    Map<String, String> given() {
        return given;
    }

    /** The names of those that each stage must declare, because they are no longer given as such. */
    List<String> predefined() {
        return given.keySet().stream().filter(PREDEFINED.asMatchPredicate()).toList();
    }

    boolean occurIn(String value) {
        return given.values().stream().anyMatch(value::contains);
    }

    /** The lines that give an argument its value. */
    List<String> declare(String name, String value) {
        String carrier = carriersByValue.computeIfAbsent(value, any -> CARRIER_PREFIX + carriersByValue.size());
        String word = name.matches("[\\w.-]+") ? name : DockerfileWords.quote(name);
        return List.of("ARG " + carrier, "ARG " + word + "=\"${" + carrier + "}\"");
    }

    /** The values by the names of their carriers. */
    Map<String, String> carriers() {
        Map<String, String> carriers = new TreeMap<>();
        carriersByValue.forEach((value, carrier) -> carriers.put(carrier, value));
        return carriers;
    }
}
