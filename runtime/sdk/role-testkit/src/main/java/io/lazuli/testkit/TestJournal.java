package io.lazuli.testkit;

import io.lazuli.support.link.JournalEntry;
import io.lazuli.support.link.JournalEntry.Payload;
import io.lazuli.support.link.JournalRequest;
import io.lazuli.support.link.Reply;
import io.lazuli.support.link.RequestException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/** What one persistence id has stored, as the JSON that the cloud would store. It outlives instances. */
public final class TestJournal {

    private final NavigableMap<Long, JournalEntry> events = new TreeMap<>();
    private final NavigableMap<Long, JournalEntry> snapshots = new TreeMap<>();
    private long highestSequenceNr;
    private boolean failing;
    private boolean storesFailing;

    TestJournal() {}

    /** Each as its class's name, a space and its JSON. A string stands for itself. A durable state is the only event. */
    public synchronized List<String> events() {
        return events.values().stream().map(JournalEntry::payload).map(payload ->
                (payload.manifest().isEmpty() ? "" : payload.manifest() + " ")
                        + new String(payload.bytes(), StandardCharsets.UTF_8)).toList();
    }

    /**
     * Appends an event as earlier code wrote it. The next recovery reads it.
     *
     * @param type the name of its class at that time, such as {@code shop.Cart$Added}
     */
    public synchronized TestJournal add(String type, String json) {
        highestSequenceNr++;
        events.put(highestSequenceNr, JournalEntry.ofState(
                highestSequenceNr, 0, new Payload(Payload.JSON, type, json.getBytes(StandardCharsets.UTF_8)), Optional.empty()));
        return this;
    }

    /** The next write fails and stores nothing, as if the node died before it. */
    public synchronized void failBeforeNextWrite() {
        failing = true;
        storesFailing = false;
    }

    /** The next write is stored and then fails, as if the node died before it could answer. */
    public synchronized void failAfterNextWrite() {
        failing = true;
        storesFailing = true;
    }

    synchronized Reply serve(JournalRequest request) {
        switch (request) {
            case JournalRequest.ReadEvents read -> {
                return new Reply.Events(highestSequenceNr, events.tailMap(read.fromSequenceNr()).values().stream()
                        .filter(event -> event.sequenceNr() <= read.toSequenceNr()).toList(), false);
            }
            case JournalRequest.LoadSnapshot load -> {
                return new Reply.Snapshot(snapshots.reversed().values().stream().filter(within(load.selection())).findFirst());
            }
            case JournalRequest.WriteEvents write -> write(write);
            case JournalRequest.DeleteEvents delete -> events.headMap(delete.toSequenceNr(), true).clear();
            case JournalRequest.SaveSnapshot save -> snapshots.put(save.snapshot().sequenceNr(), save.snapshot());
            case JournalRequest.DeleteSnapshots delete -> snapshots.values().removeIf(within(delete.selection()));
        }
        return Reply.DONE;
    }

    private void write(JournalRequest.WriteEvents write) {
        if (write.firstSequenceNr() != highestSequenceNr + 1) {
            throw new RequestException("another actor has written this persistence id, up to event " + highestSequenceNr);
        }
        if (!failing || storesFailing) {
            if (write.replace()) {
                events.remove(highestSequenceNr);
            }
            write.events().forEach(event -> events.put(event.sequenceNr(), event));
            highestSequenceNr = write.lastSequenceNr();
        }
        if (failing) {
            failing = false;
            throw new RequestException("the test has failed this write");
        }
    }

    private static Predicate<JournalEntry> within(JournalRequest.Selection of) {
        return snapshot -> of.minSequenceNr() <= snapshot.sequenceNr() && snapshot.sequenceNr() <= of.maxSequenceNr()
                && of.minTimestampMillis() <= snapshot.timestampMillis() && snapshot.timestampMillis() <= of.maxTimestampMillis();
    }
}
