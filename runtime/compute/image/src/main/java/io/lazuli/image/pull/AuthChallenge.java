package io.lazuli.image.pull;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What a server asks for in {@code WWW-Authenticate}. The scheme and the names of parameters are in lower case. */
record AuthChallenge(String scheme, Map<String, String> parameters) {

    private static final Pattern PART =
            Pattern.compile("([\\w-]++)(?:\\s*+=\\s*+(?:\"((?:[^\"\\\\]++|\\\\.)*+)\"|([^\\s,]*+)))?");

    /** The first challenge of that scheme. */
    static Optional<AuthChallenge> find(String header, String scheme) {
        List<AuthChallenge> challenges = new ArrayList<>();
        Matcher part = PART.matcher(header);
        while (part.find()) {
            String name = part.group(1).toLowerCase(Locale.ROOT);
            String value = part.group(2) != null ? part.group(2).replaceAll("\\\\(.)", "$1") : part.group(3);
            if (value == null) {
                challenges.add(new AuthChallenge(name, new HashMap<>()));
            } else if (!challenges.isEmpty()) {
                challenges.getLast().parameters().putIfAbsent(name, value);
            }
        }
        return challenges.stream().filter(challenge -> challenge.scheme().equals(scheme)).findFirst();
    }
}
