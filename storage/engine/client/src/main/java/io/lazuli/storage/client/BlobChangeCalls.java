package io.lazuli.storage.client;

import io.lazuli.security.PercentCoding;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Two requests that Lazuli adds to the blob service: the changes of a container, and that it keeps versions. Each can be
 * repeated. A {@code path} is what {@link BlobCalls#path} gives, or empty for the container that the endpoint names.
 */
public final class BlobChangeCalls {

    public static final Duration MAX_WAIT = Duration.ofSeconds(60);

    /** No answer has more changes. One to a query that may wait has at most a quarter of them. */
    public static final int MAX_RESULTS = 1_000;

    /** No answer is longer, so a client must accept so much. */
    public static final int MAX_ANSWER_BYTES = 4 << 20;

    private static final int FIELDS = 5;

    /**
     * Which changes are wanted.
     *
     * @param prefix of the names; empty for all
     * @param cursor of the last page; empty asks only for a cursor that stands behind all changes so far
     * @param maxWait for the first change; whole seconds up to {@link #MAX_WAIT}
     * @param provenance whether the changes are to tell authors and moves. A cloud before format level 20 tells none
     */
    public record Query(String path, String prefix, String cursor, Duration maxWait, int maxResults, boolean provenance) {

        public Query(String path, String prefix, String cursor, Duration maxWait, int maxResults) {
            this(path, prefix, cursor, maxWait, maxResults, false);
        }

        public Query withProvenance() {
            return new Query(path, prefix, cursor, maxWait, maxResults, true);
        }

        /** To be asked before the blobs are listed. A signature for a directory needs the prefix here too. */
        public static Query now(String path, String prefix) {
            return after(path, prefix, "", Duration.ZERO);
        }

        public static Query after(String path, String prefix, String cursor, Duration maxWait) {
            return new Query(path, prefix, cursor, maxWait, MAX_RESULTS);
        }

        /** For callers that send it themselves. Their time limit must allow for the wait. */
        public StorageRequest request() {
            long seconds = Math.min(maxWait.toSeconds(), MAX_WAIT.toSeconds());
            return StorageRequest.of("GET", path + "?restype=container&comp=changes"
                    + (prefix.isEmpty() ? "" : "&prefix=" + PercentCoding.encode(prefix))
                    + (cursor.isEmpty() ? "" : "&cursor=" + PercentCoding.encode(cursor))
                    + (seconds == 0 ? "" : "&wait=" + seconds) + (maxResults == MAX_RESULTS ? "" : "&maxresults=" + maxResults)
                    + (provenance ? "&provenance=true" : ""));
        }
    }

    /** What has happened to a blob. */
    public enum Kind {
        /** It is new, or has other bytes. */
        WRITTEN,
        /** Only its metadata, headers or seal have changed. */
        PROPERTIES,
        /** It is the destination of a copy that is pending or has failed, so its bytes are not usable. */
        INCOMPLETE,
        DELETED
    }

    /**
     * One change of a blob.
     *
     * @param etag after the change, in quotation marks as in headers; empty if the blob was deleted
     * @param author such as {@code user/alice}; empty if it is not told
     * @param copiedFrom the source, if this is the copy of a move. That move may still end with both blobs
     * @param movedTo the destination, if this is the deletion that completes a move
     */
    public record Change(String name, Kind kind, String etag, long lengthBytes, Instant date, String author,
            Optional<Peer> copiedFrom, Optional<Peer> movedTo) {

        /** One without provenance. */
        public Change(String name, Kind kind, String etag, long lengthBytes, Instant date) {
            this(name, kind, etag, lengthBytes, date, "", Optional.empty(), Optional.empty());
        }

        private Change with(String by, Optional<Peer> from, Optional<Peer> to) {
            return new Change(name, kind, etag, lengthBytes, date, by, from, to);
        }
    }

    /**
     * The other blob of a move.
     *
     * @param etag in quotation marks
     */
    public record Peer(String name, String etag) {}

    /** What the service has said to a query. */
    public sealed interface Outcome {}

    /**
     * Changes, of which those of one name are in order.
     *
     * @param more whether further changes are known already; the page may be empty all the same
     */
    public record Page(List<Change> changes, String cursor, boolean more) implements Outcome {}

    /** The changes after the cursor are kept no longer. The caller takes a new cursor and lists the blobs. */
    public record Expired() implements Outcome {}

    /** The container was restored, recovered or created again. It may lack what it had, although nobody has deleted that. */
    public record OtherHistory() implements Outcome {}

    /** Any other answer, such as 403, ContainerNotFound, InvalidCursor, UpgradeNotFinished, or the last busy one. */
    public record Refused(StorageAnswer answer) implements Outcome {}

    private BlobChangeCalls() {}

    /**
     * Asks for changes.
     *
     * @param timeout as for any request. The wait is added to it, and to the time for retries.
     * @return empty if {@code givenUp} is completed before there is an answer
     * @throws IOException if the last try got no answer, or one of another form
     */
    public static Optional<Outcome> changes(
            StorageClient client, Query query, Duration timeout, Retries retries, CompletableFuture<?> givenUp)
            throws IOException, InterruptedException {
        Retries patient =
                new Retries(retries.repeated(), retries.backoff(), retries.maxTries(), retries.maxTime().plus(query.maxWait()));
        Optional<StorageAnswer> answer = client.send(query.request(), timeout.plus(query.maxWait()), patient, givenUp);
        return answer.isEmpty() ? Optional.empty() : Optional.of(outcome(answer.get()));
    }

    /** The same for a caller that never gives up, or is interrupted to do so. */
    public static Outcome changes(StorageClient client, Query query, Duration timeout, Retries retries)
            throws IOException, InterruptedException {
        return changes(client, query, timeout, retries, new CompletableFuture<>()).orElseThrow();
    }

    /** From its answer on, the container keeps what is overwritten or deleted as a version for 30 days. */
    public static StorageRequest keepVersions(String path) {
        return StorageRequest.of("PUT", path + "?restype=container&comp=keepversions");
    }

    /** The same for the whole container, with the prefix that a signature for a directory needs. */
    public static StorageRequest keepVersions(String path, String prefix) {
        return prefix.isEmpty() ? keepVersions(path)
                : StorageRequest.of("PUT", keepVersions(path).resource() + "&prefix=" + PercentCoding.encode(prefix));
    }

    /** Reads the answer to {@link Query#request}. */
    public static Outcome outcome(StorageAnswer answer) throws IOException {
        if (answer.isOk()) {
            return page(answer.body());
        }
        return switch (answer.code()) {
            case "CursorExpired" -> new Expired();
            case "CursorOfOtherHistory" -> new OtherHistory();
            default -> new Refused(answer);
        };
    }

    /** Reads the body of a good answer. Its last line has the cursor, so one that was cut off is never taken for a page. */
    public static Page page(byte[] body) throws IOException {
        String[] lines = new String(body, StandardCharsets.UTF_8).split("\n", -1);
        String[] last = lines[Math.max(0, lines.length - 2)].split(" ", -1);
        if (!lines[lines.length - 1].isEmpty() || last.length != 2 || !last[0].matches("more|end") || last[1].isEmpty()) {
            throw new IOException("the answer is no list of changes");
        }
        List<Change> changes = new ArrayList<>();
        try {
            for (int i = 0; i < lines.length - 2; i++) {
                changes.add(lines[i].startsWith(" ") && i > 0 ? detailed(changes.removeLast(), lines[i])
                        : change(lines[i].split(" ", FIELDS)));
            }
        } catch (IllegalArgumentException e) {
            throw new IOException("a change cannot be read: " + e.getMessage(), e);
        }
        return new Page(List.copyOf(changes), last[1], last[0].equals("more"));
    }

    private static Change change(String[] fields) throws IOException {
        if (fields.length != FIELDS || fields[4].isEmpty()) {
            throw new IOException("a change lacks a field");
        }
        Kind kind = switch (fields[0]) {
            case "W" -> Kind.WRITTEN;
            case "P" -> Kind.PROPERTIES;
            case "I" -> Kind.INCOMPLETE;
            case "D" -> Kind.DELETED;
            default -> throw new IOException("a change is of an unknown kind");
        };
        return new Change(PercentCoding.decode(fields[4]), kind, kind == Kind.DELETED ? "" : '"' + fields[1] + '"',
                Long.parseLong(fields[2]), Instant.ofEpochMilli(Long.parseLong(fields[3])));
    }

    /** A line with an unknown key is one of a later version, and is skipped. */
    private static Change detailed(Change change, String line) throws IOException {
        String[] parts = line.substring(1).split(" ", 2);
        String value = parts.length == 2 ? parts[1] : "";
        return switch (parts[0]) {
            case "by" -> change.with(PercentCoding.decode(value), change.copiedFrom(), change.movedTo());
            case "from" -> change.with(change.author(), Optional.of(peer(value)), change.movedTo());
            case "to" -> change.with(change.author(), change.copiedFrom(), Optional.of(peer(value)));
            default -> change;
        };
    }

    private static Peer peer(String text) throws IOException {
        String[] fields = text.split(" ", 2);
        if (fields.length != 2 || fields[1].isEmpty()) {
            throw new IOException("the move of a change lacks a field");
        }
        return new Peer(PercentCoding.decode(fields[1]), '"' + fields[0] + '"');
    }
}
