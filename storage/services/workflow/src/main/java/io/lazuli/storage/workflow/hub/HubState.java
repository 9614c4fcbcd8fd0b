package io.lazuli.storage.workflow.hub;

import io.lazuli.kernel.Clock;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.storage.partition.writer.OpenBatch;
import io.lazuli.storage.partition.writer.SealedBatch;
import io.lazuli.storage.partition.writer.UsageCounter;
import io.lazuli.storage.store.Increment;
import io.lazuli.storage.workflow.Events;
import io.lazuli.storage.workflow.WorkflowLimits;
import io.lazuli.storage.workflow.proto.Command;
import io.lazuli.storage.workflow.proto.EntityCounts;
import io.lazuli.storage.workflow.proto.Header;
import io.lazuli.storage.workflow.proto.OpenEpisode;
import io.lazuli.storage.workflow.proto.OpenTask;
import io.lazuli.storage.workflow.rows.HubReader;
import io.lazuli.storage.workflow.rows.HubRows;
import io.lazuli.storage.workflow.rows.Phase;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;

/** What a hub has decided beyond single workflows, and the changes of rows that it has not sealed yet. It does no I/O. */
final class HubState {

    /** A timer that is longer waits for a date that is believed. */
    private static final long LONG_TIMER_MILLIS = 120_000;
    /** The cloud may have been off for so long. Long timers wait a day after a longer jump, which may be a wrong clock. */
    private static final long MAX_BELIEVED_JUMP_MILLIS = TimeUnit.DAYS.toMillis(30);
    /** More rows are deleted as a range. Few are not, because each deleted range slows down reads until a compaction. */
    private static final int MAX_SINGLE_DELETES = 256;
    /** With their backoff they take about a minute. */
    private static final int MAX_THROTTLED_DELIVERIES = 10;

    final Backlog backlog;
    final Mailbox mail = new Mailbox(HubRows.MAIL);
    final Mailbox longMail = new Mailbox(HubRows.LONG_MAIL);
    final OpenBatch batch = new OpenBatch();
    final Header.Builder header;
    final TermIndex terms = new TermIndex(this);

    private final RandomGenerator random;
    private long sealedBatches;
    private int writes;
    private int deletes;

    private HubState(Header header, Backlog backlog, RandomGenerator random) {
        this.header = header.toBuilder();
        this.backlog = backlog;
        this.random = random;
        backlog.configure(header.getSettings());
    }

    /** @param backlog an empty one, which gets the open work */
    static CompletionStage<HubState> read(HubReader rows, Backlog backlog, RandomGenerator random) {
        List<Map.Entry<String, OpenEpisode>> episodes = new ArrayList<>();
        return rows.each(HubRows.first(HubRows.TASK), HubRows.end(HubRows.TASK), row -> backlog.addFoundTask(
                        new Work.Key(HubRows.idOf(row.key()), HubRows.taskIdOf(row.key())),
                        HubRows.parse(OpenTask.parser(), row.value())))
                .thenCompose(read -> rows.each(HubRows.first(HubRows.OPEN_EPISODE), HubRows.end(HubRows.OPEN_EPISODE),
                        row -> episodes.add(
                        Map.entry(HubRows.idOf(row.key()), HubRows.parse(OpenEpisode.parser(), row.value())))))
                .thenRun(() -> episodes.stream().sorted(Comparator.comparingLong(entry -> entry.getValue().getSinceMillis()))
                        .forEach(entry -> backlog.putEpisode(entry.getKey(), entry.getValue())))
                .thenCompose(read -> rows.header())
                .thenApply(header -> new HubState(header.orElse(Header.getDefaultInstance()), backlog, random));
    }

    /** Whether it writes the forms of {@link FormatLevel#REWIND}. */
    boolean hasRewindLevel() {
        return header.getFormatLevel() >= FormatLevel.REWIND;
    }

    /** The next batch stores it. */
    void reachRewindLevel() {
        if (!hasRewindLevel()) {
            header.setFormatLevel(FormatLevel.REWIND)
                    .setIndexed(header.getCountsMap().values().stream().allMatch(count -> count == 0));
        }
    }

    /** A negative value keeps the present one. */
    void configure(long stepTimeoutMillis, int maxItemMib) {
        reachRewindLevel();
        Events.copy(stepTimeoutMillis >= 0, stepTimeoutMillis, header.getSettingsBuilder()::setStepTimeoutMillis);
        Events.copy(maxItemMib >= 0, maxItemMib, header.getSettingsBuilder()::setMaxItemMib);
        backlog.configure(header.getSettings());
        saveHeader();
    }

    /** Begins a batch, if nothing else has. */
    void saveHeader() {
        batch.put(HubRows.header(), header.build().toByteArray());
    }

    long nextNumber() {
        return header.setLastNumber(header.getLastNumber() + 1).getLastNumber();
    }

    String randomId() {
        return HexFormat.of().toHexDigits(random.nextLong()) + HexFormat.of().toHexDigits(random.nextLong());
    }

    /** The SDK for .NET parses the id of each operation in this form. */
    String randomGuid() {
        return new UUID(random.nextLong(), random.nextLong()).toString();
    }

    /** The hub now has forms of {@link FormatLevel#DURABLE_ENTITIES}, which its backups must tell. */
    void noteEntities() {
        if (!header.hasEntities()) {
            header.setEntities(EntityCounts.getDefaultInstance());
        }
    }

    boolean hasTooManyOperations() {
        return header.getEntitiesOrBuilder().getWaitingOperations() >= WorkflowLimits.MAX_WAITING_OPERATIONS
                || backlog.batches() >= WorkflowLimits.MAX_WAITING_ENTITIES;
    }

    /** Whether an answer that adds operations has to wait. It does not wait for good, since others may depend on it. */
    boolean throttles(Lease lease) {
        return hasTooManyOperations() && lease.work.deliveries <= MAX_THROTTLED_DELIVERIES;
    }

    void send(Command.Builder command) {
        post(HubRows.mail(HubRows.MAIL, 0, nextNumber()), command.build());
    }

    /** Returns the key by which it is cancelled. */
    byte[] schedule(Command.Builder command, long dueMillis, long nowMillis) {
        byte tag = dueMillis - nowMillis > LONG_TIMER_MILLIS ? HubRows.LONG_MAIL : HubRows.MAIL;
        byte[] key = HubRows.mail(tag, Math.max(0, dueMillis), nextNumber());
        post(key, command.build());
        return key;
    }

    void deleteMail(byte[] key) {
        batch.delete(key);
        boxOf(key).remove(key);
    }

    /** Takes the next mail that is due. Null if there is none. */
    Mailbox.Mail takeMail(Clock clock) {
        long nowMillis = clock.epochMillis();
        long settledMillis = clock.settledMillis();
        boolean doubtful = settledMillis > 0 && nowMillis - settledMillis > MAX_BELIEVED_JUMP_MILLIS;
        if (!doubtful) {
            // Overdue mail keeps the order of its times, as after a pause.
            return (mail.earliestMillis() < longMail.earliestMillis() ? mail : longMail).takeDue(nowMillis);
        }
        Mailbox.Mail next = mail.takeDue(nowMillis);
        return next != null ? next : longMail.takeDue(settledMillis);
    }

    /** Deletes the rows of the numbers from the first on, up to the second. */
    void deleteRows(long from, long to, LongFunction<byte[]> key) {
        if (to - from > MAX_SINGLE_DELETES) {
            batch.deleteRange(key.apply(from), key.apply(to));
        } else {
            LongStream.range(from, to).mapToObj(key).forEach(batch::delete);
        }
    }

    /** Deletes these rows, which are all that the span has. */
    void deleteRows(List<byte[]> keys, byte[] from, byte[] to) {
        if (keys.size() > MAX_SINGLE_DELETES) {
            batch.deleteRange(from, to);
        } else {
            keys.forEach(batch::delete);
        }
    }

    void count(Phase phase, int more) {
        header.putCounts(phase.code(), header.getCountsOrDefault(phase.code(), 0) + more);
    }

    void meterActions(int actions) {
        writes += actions;
    }

    void meterPurge() {
        deletes++;
    }

    void resume(long nowMillis) {
        if (header.getPaused()) {
            header.setPauseMillis(header.getPauseMillis() + Math.max(0, nowMillis - header.getPausedSinceMillis()))
                    .setResumedMillis(nowMillis).clearPausedSinceMillis();
        }
        header.setPaused(false);
        saveHeader();
    }

    /** The number of the batch that has all decisions so far. */
    long latestBatch() {
        return batch.isEmpty() ? sealedBatches : sealedBatches + 1;
    }

    SealedBatch seal() {
        saveHeader();
        return new SealedBatch(++sealedBatches, batch.take());
    }

    /** For the batch that was sealed last. So each action is billed exactly as often as it is done. */
    List<Increment> takeUsage(String account, long nowMillis) {
        List<Increment> usage = Map.of("write", writes, "delete", deletes).entrySet().stream()
                .filter(counted -> counted.getValue() > 0)
                .map(counted -> new Increment(
                        UsageCounter.ofTransactions(nowMillis, account, Hub.METERED_RESOURCE, counted.getKey()).key(),
                        counted.getValue()))
                .toList();
        writes = 0;
        deletes = 0;
        return usage;
    }

    private void post(byte[] key, Command command) {
        batch.put(key, command.toByteArray());
        boxOf(key).add(key, command);
    }

    private Mailbox boxOf(byte[] key) {
        return key[0] == HubRows.MAIL ? mail : longMail;
    }
}
