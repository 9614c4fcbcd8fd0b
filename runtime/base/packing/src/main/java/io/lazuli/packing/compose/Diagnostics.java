package io.lazuli.packing.compose;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Collects refusals and warnings, so that one run names them all. */
final class Diagnostics {

    /** Of each kind. Further ones are dropped. */
    private static final int MAX_MESSAGES = 2_000;
    private static final int MAX_CHARS = 2_000;
    private static final Comparator<Message> ORDER = Comparator.<Message, String>comparing(message -> message.line().file())
            .thenComparingInt(message -> message.line().number()).thenComparing(Message::text);

    private final Set<Message> refusals = new TreeSet<>(ORDER);
    private final Set<Message> warnings = new TreeSet<>(ORDER);

    private record Message(SourceLine line, String text) {}

    /** Runs a step, and notes its refusal. */
    void attempt(Runnable step) {
        try {
            step.run();
        } catch (SourceLine.Refusal refusal) {
            refuse(refusal.line(), refusal.getMessage());
        }
    }

    void refuse(SourceLine line, String text) {
        add(refusals, line, text);
    }

    void warn(SourceLine line, String text) {
        add(warnings, line, text);
    }

    private static void add(Set<Message> messages, SourceLine line, String text) {
        if (messages.size() < MAX_MESSAGES) {
            messages.add(new Message(line, text.length() > MAX_CHARS ? text.substring(0, MAX_CHARS) + "..." : text));
        }
    }

    void throwIfRefused() throws ComposeException {
        if (!refusals.isEmpty()) {
            throw new ComposeException(lines(refusals.stream().map(List::of)));
        }
    }

    /** A warning that applies to several lines of a file comes once. */
    List<String> warnings() {
        return lines(warnings.stream().collect(Collectors.groupingBy(
                message -> List.of(message.line().file(), message.text()), LinkedHashMap::new, Collectors.toList()))
                .values().stream());
    }

    private static List<String> lines(Stream<List<Message>> groups) {
        return groups.map(same -> same.stream().map(message -> Integer.toString(message.line().number()))
                .collect(Collectors.joining(",", same.getFirst().line().file() + ":", ": " + same.getFirst().text()))
                .replaceAll("\\p{Cc}", "?")).toList();
    }
}
