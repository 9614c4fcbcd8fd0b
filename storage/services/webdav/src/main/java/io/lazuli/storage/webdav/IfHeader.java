package io.lazuli.storage.webdav;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The header {@code If}: it holds if all conditions of one of its lists hold. Source: RFC 4918, 10.4. */
record IfHeader(List<Alternative> alternatives) {

    static final IfHeader NONE = new IfHeader(List.of());
    static final int MAX_CONDITIONS = 256;

    private static final Pattern WORD =
            Pattern.compile("[ \\t,]*+(?:([()])|((?i:not))|<([^<> ]++)>|\\[ *+((?:W/)?\"[^\"]*+\"|[^\\]\" ]++) *+\\])");

    /** @param resource the address that the list is about; empty for that of the request */
    record Alternative(String resource, List<Condition> conditions) {}

    /** @param value a lock's token, or an entity tag with its quotation marks */
    record Condition(boolean negated, boolean isToken, String value) {}

    /** What is true of a resource. */
    record State(Optional<String> etag, Set<String> tokens) {

        static final State NOTHING = new State(Optional.empty(), Set.of());
    }

    /**
     * @param text null if the header is absent
     * @throws DavException 400
     */
    static IfHeader parse(String text) {
        if (text == null) {
            return NONE;
        }
        String header = text.strip();
        Matcher word = WORD.matcher(header);
        List<Alternative> alternatives = new ArrayList<>();
        String resource = "";
        boolean awaitsList = true;
        int count = 0;
        while (word.regionStart() < header.length()) {
            next(word);
            if (word.group(3) != null && (!awaitsList || resource.isEmpty())) {
                resource = word.group(3);
                awaitsList = true;
            } else if ("(".equals(word.group(1))) {
                List<Condition> conditions = conditions(word, header);
                count += conditions.size();
                alternatives.add(new Alternative(resource, conditions));
                awaitsList = false;
            } else {
                throw malformed();
            }
            word.region(word.end(), header.length());
        }
        if (awaitsList || count > MAX_CONDITIONS) {
            throw malformed();
        }
        return new IfHeader(alternatives);
    }

    /** Reads up to the closing parenthesis. */
    private static List<Condition> conditions(Matcher word, String header) {
        List<Condition> conditions = new ArrayList<>();
        boolean negated = false;
        while (true) {
            next(word.region(word.end(), header.length()));
            if (word.group(2) != null && !negated) {
                negated = true;
            } else if (word.group(3) != null) {
                conditions.add(new Condition(negated, true, word.group(3)));
                negated = false;
            } else if (word.group(4) != null) {
                String tag = word.group(4);
                conditions.add(new Condition(negated, false, tag.endsWith("\"") ? tag : '"' + tag + '"'));
                negated = false;
            } else if (")".equals(word.group(1)) && !negated && !conditions.isEmpty()) {
                return conditions;
            } else {
                throw malformed();
            }
        }
    }

    private static void next(Matcher word) {
        if (!word.lookingAt()) {
            throw malformed();
        }
    }

    private static DavException malformed() {
        return new DavException(400, "The If header is malformed, or has more than " + MAX_CONDITIONS + " conditions.");
    }

    /** A token is submitted by appearing anywhere, whether or not its list holds. */
    Set<String> tokens() {
        return alternatives.stream().flatMap(list -> list.conditions().stream()).filter(Condition::isToken)
                .map(Condition::value).collect(Collectors.toSet());
    }

    /** @param states is asked at most once for each {@link Alternative#resource} */
    boolean holds(Function<String, State> states) {
        Map<String, State> known = new HashMap<>();
        return alternatives.isEmpty() || alternatives.stream().anyMatch(list -> {
            State state = known.computeIfAbsent(list.resource(), states);
            return list.conditions().stream().allMatch(condition -> condition.negated() != (condition.isToken()
                    ? state.tokens().contains(condition.value()) : state.etag().equals(Optional.of(condition.value()))));
        });
    }
}
