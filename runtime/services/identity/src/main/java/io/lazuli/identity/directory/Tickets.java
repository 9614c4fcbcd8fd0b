package io.lazuli.identity.directory;

import io.lazuli.api.ApiJson;
import io.lazuli.kernel.Clock;
import io.lazuli.service.RowKind;
import io.lazuli.storage.model.PartitionKind;
import io.lazuli.storage.store.CommitLoop.Mutation;
import io.lazuli.storage.store.RowOp;
import io.lazuli.storage.store.RowStore;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * Short-lived rows of sign-ins that are under way: codes, counts of guesses, chains of refresh tokens. A row's key is the digest
 * of its name. They are spread over partitions, so that nodes seldom fence each other. It blocks.
 */
public final class Tickets {

    public static final RowKind KIND = RowKind.notBackedUp(PartitionKind.MAP, "identity tickets ", RowKind.Lifetime.CLOUD,
            "people sign in again");

    private static final int PARTITIONS = 8;
    /** Of one partition in one sweep. */
    private static final int MAX_SWEPT = 20_000;
    private static final int SWEEP_BATCH = 200;

    /** A record with a {@link StoredName} that is stored as JSON. It counts as absent from its end on. */
    public interface Ticket {
        long expiresAtMillis();
    }

    /** What all tickets have. */
    @StoredName("Mark")
    public record Mark(long expiresAtMillis) implements Ticket {}

    private final List<FencedRows> partitions;
    private final Clock clock;

    public Tickets(RowStore store, Clock clock) {
        this.partitions = IntStream.range(0, PARTITIONS)
                .mapToObj(number -> new FencedRows(store, KIND.partition(0, Integer.toString(number)))).toList();
        this.clock = clock;
    }

    public <T extends Ticket> Optional<T> get(Class<T> kind, String name) {
        String key = keyOf(kind, name);
        return partitionOf(key).get(key).map(json -> ApiJson.read(json, kind))
                .filter(ticket -> ticket.expiresAtMillis() > clock.epochMillis());
    }

    /**
     * Changes a ticket atomically, and returns what it was before.
     *
     * @param change free of side effects; it may be called several times
     */
    public <T extends Ticket> Optional<T> getAndUpdate(Class<T> kind, String name, UnaryOperator<Optional<T>> change) {
        String key = keyOf(kind, name);
        return partitionOf(key).change(() -> {
            Optional<T> before = get(kind, name);
            Optional<T> after = change.apply(before);
            RowOp op = after.<RowOp>map(ticket -> new RowOp.Put(FencedRows.bytes(key), ApiJson.write(ticket)))
                    .orElseGet(() -> new RowOp.Delete(FencedRows.bytes(key)));
            return new Mutation<>(after.equals(before) ? List.of() : List.of(op), before);
        });
    }

    /** Returns false if there is one of that name. */
    public <T extends Ticket> boolean add(Class<T> kind, String name, T ticket) {
        return getAndUpdate(kind, name, before -> before.or(() -> Optional.of(ticket))).isEmpty();
    }

    /** Of several that take the same ticket, one gets it. */
    public <T extends Ticket> Optional<T> take(Class<T> kind, String name) {
        return getAndUpdate(kind, name, before -> Optional.empty());
    }

    /** Deletes those that have certainly ended. It holds a claim only for a small batch, so sign-ins go on meanwhile. */
    public void sweep() {
        long settledMillis = clock.settledMillis();
        Predicate<byte[]> hasEnded = json -> ApiJson.read(json, Mark.class).expiresAtMillis() < settledMillis;
        for (FencedRows rows : partitions) {
            List<String> ended = rows.scan("", "~").filter(row -> hasEnded.test(row.value())).limit(MAX_SWEPT)
                    .map(row -> FencedRows.text(row.key())).toList();
            for (int from = 0; from < ended.size(); from += SWEEP_BATCH) {
                String first = ended.get(from);
                String last = ended.get(Math.min(from + SWEEP_BATCH, ended.size()) - 1);
                rows.change(() -> new Mutation<>(rows.scan(first, last + " ").filter(row -> hasEnded.test(row.value()))
                        .<RowOp>map(row -> new RowOp.Delete(row.key())).toList(), null));
            }
        }
    }

    private static String keyOf(Class<?> kind, String name) {
        return Randoms.digest(StoredNames.of(kind) + " " + name);
    }

    private FencedRows partitionOf(String key) {
        return partitions.get(key.charAt(0) % PARTITIONS);
    }
}
