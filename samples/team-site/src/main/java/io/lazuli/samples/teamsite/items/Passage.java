package io.lazuli.samples.teamsite.items;

import io.lazuli.samples.teamsite.base.Typed;
import io.lazuli.samples.teamsite.base.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;

/** The part of a text around the first word that a search has found. */
public record Passage(List<Part> parts) {

    private static final int LEAD_LENGTH = 50;
    private static final int MAX_LENGTH = 220;

    public record Part(String text, boolean found) {}

    /** Without such a word, it is the beginning of the text. */
    static Passage of(String text, Words.Query query) {
        int first = Words.find(text).filter(word -> query.matches(word.group())).findFirst().map(MatchResult::start).orElse(0);
        int space = first <= LEAD_LENGTH ? -1 : text.indexOf(' ', first - LEAD_LENGTH);
        int start = Math.min(first, space < 0 && first > LEAD_LENGTH ? first : space + 1);
        String shown = (start > 0 ? "…" : "") + Typed.shortened(text.substring(start), MAX_LENGTH);
        List<Part> parts = new ArrayList<>();
        int done = 0;
        for (MatchResult word : Words.find(shown).filter(word -> query.matches(word.group())).toList()) {
            parts.add(new Part(shown.substring(done, word.start()), false));
            parts.add(new Part(word.group(), true));
            done = word.end();
        }
        parts.add(new Part(shown.substring(done), false));
        return new Passage(parts);
    }
}
