package io.lazuli.systemtest.sync;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What a fault run has written and destroyed, and what must therefore exist. No two writes have the same bytes, so a hash names
 * one write. The run tells the very content that each of its overwrites and deletes has met.
 */
final class ContentLedger {

    /** A copy that has failed leaves an empty version. */
    private static final String EMPTY = hash(new byte[0]);

    private enum Debt {
        /** Its author has destroyed it, perhaps before it was stored, or it is unknown whether it was written. */
        NONE,
        /** It was destroyed in another place, which it can only have reached through the container. */
        VERSION,
        /** Nobody has overwritten or deleted it. */
        FILE
    }

    private record Write(String author, String story, Debt debt) {}

    /** What a client has reported as stored. */
    record Stored(String path, String hash) {}

    private final Map<String, Write> writes = new LinkedHashMap<>();
    private final List<String> strangers = new ArrayList<>();
    private final List<String> diary = new ArrayList<>();

    static String hash(byte[] content) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(content));
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError(e);
        }
    }

    /** Adds a line to the {@link #diary}, and returns it. */
    String note(String line) {
        diary.add(Instant.now() + " " + line);
        return line;
    }

    /** For the search of a failure's cause. */
    List<String> diary() {
        return List.copyOf(diary);
    }

    /** @param what names the operation, for messages */
    void written(String author, String hash, String what) {
        writes.put(hash, new Write(author, what, Debt.FILE));
    }

    void perhapsWritten(String author, String hash, String what) {
        writes.put(hash, new Write(author, what + " (no answer)", Debt.NONE));
    }

    void destroyed(String place, String hash, String what) {
        Write write = writes.get(hash);
        if (write == null) {
            strangers.add(what + " met a content that nobody wrote: " + hash);
        } else {
            boolean wasStored = !place.equals(write.author()) || write.debt() == Debt.VERSION;
            writes.put(hash, new Write(write.author(), write.story() + "; " + what, wasStored ? Debt.VERSION : Debt.NONE));
        }
    }

    /** @param files the hash of each path, when all places are equal */
    List<String> problemsOfFiles(Map<String, String> files) {
        List<String> problems = new ArrayList<>(strangers);
        files.forEach((path, hash) -> {
            if (!writes.containsKey(hash)) {
                problems.add(path + " has a content that nobody wrote: " + hash);
            }
        });
        Set<String> present = Set.copyOf(files.values());
        writes.forEach((hash, write) -> {
            if (write.debt() == Debt.FILE && !present.contains(hash)) {
                problems.add("gone, though nobody overwrote or deleted it: " + write.story() + ", " + hash);
            }
        });
        return problems;
    }

    /** @param kept the blobs of the container with all their versions */
    List<String> problemsOfVersions(Set<Stored> kept, Collection<Stored> reported) {
        List<String> problems = new ArrayList<>();
        reported.stream().filter(stored -> !kept.contains(stored)).distinct()
                .forEach(stored -> problems.add("reported as stored, but neither there nor a version: " + stored));
        kept.stream().filter(stored -> !writes.containsKey(stored.hash()) && !stored.hash().equals(EMPTY))
                .forEach(stored -> problems.add("a version has a content that nobody wrote: " + stored));
        Set<String> present = Set.copyOf(kept.stream().map(Stored::hash).toList());
        writes.forEach((hash, write) -> {
            if (write.debt() == Debt.VERSION && !present.contains(hash)) {
                problems.add("it has passed the container, but is no version: " + write.story() + ", " + hash);
            }
        });
        return problems;
    }
}
