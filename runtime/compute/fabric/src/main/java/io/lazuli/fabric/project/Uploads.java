package io.lazuli.fabric.project;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Who has sent which package lately, and so has shown that they have its code. Pure. Whoever is no longer noted sends the
 * package again.
 *
 * @param notes oldest first
 */
record Uploads(List<Note> notes) {

    static final int MAX_NOTES = 1_000;
    /** So that one principal cannot push the others out. */
    static final int MAX_NOTES_PER_PRINCIPAL = 50;
    static final Duration LIFETIME = Duration.ofHours(1);

    record Note(String principal, String digest, long atMillis) {

        private boolean holds(long nowMillis) {
            return Math.abs(nowMillis - atMillis) < LIFETIME.toMillis();
        }
    }

    static Uploads of(Optional<String> document) {
        List<Note> notes = new ArrayList<>();
        document.map(StoredJson::parse).ifPresent(array -> {
            for (JsonNode json : array) {
                notes.add(new Note(json.required("principal").asText(), json.required("digest").asText(),
                        json.required("atMillis").asLong()));
            }
        });
        return new Uploads(notes);
    }

    String text() {
        ArrayNode array = JsonNodeFactory.instance.arrayNode();
        notes.forEach(note -> array.addObject().put("principal", note.principal()).put("digest", note.digest())
                .put("atMillis", note.atMillis()));
        return array.toString();
    }

    boolean has(String principal, String digest, long nowMillis) {
        return notes.stream().anyMatch(
                note -> note.principal().equals(principal) && note.digest().equals(digest) && note.holds(nowMillis));
    }

    Uploads with(Note added) {
        List<Note> kept = new ArrayList<>(notes.stream().filter(note -> note.holds(added.atMillis())).toList());
        List<Note> own = kept.stream().filter(note -> note.principal().equals(added.principal())).toList();
        if (own.size() >= MAX_NOTES_PER_PRINCIPAL) {
            kept.remove(own.getFirst());
        } else if (kept.size() >= MAX_NOTES) {
            kept.removeFirst();
        }
        kept.add(added);
        return new Uploads(kept);
    }
}
