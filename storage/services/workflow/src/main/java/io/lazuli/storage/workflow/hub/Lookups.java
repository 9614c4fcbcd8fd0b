package io.lazuli.storage.workflow.hub;

import io.lazuli.storage.workflow.proto.Command;
import io.lazuli.storage.workflow.proto.Head;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;

/** The {@link Lookup}s that wait for their turn. Those under way have a bounded size, since each may hold a whole history. */
final class Lookups {

    private static final long MAX_BYTES = 32L << 20;
    /** What one counts beside its history, as for a page of children. */
    private static final long MIN_BYTES = 256 << 10;

    /** One command, from the pause of its workflow until it is applied. */
    static final class Job {
        final Command command;
        /** Null if no workflow has the id. */
        final Head head;
        /** Null until it is read. */
        Lookup.Result found;

        private final long bytes;
        private final long startsBefore;

        private Job(Command command, Head head, long startsBefore) {
            this.command = command;
            this.head = head;
            this.bytes = MIN_BYTES + (command.hasFindChildren() ? 0 : Transition.bytesOf(head));
            this.startsBefore = startsBefore;
        }
    }

    private final List<Job> waiting = new ArrayList<>();
    /** The numbers of the mails that start a child, and are taken but not applied. */
    private final NavigableSet<Long> openStarts = new TreeSet<>();
    private long starts;
    private long bytes;

    /** Returns the number for {@link #endStart}. */
    long beginStart() {
        openStarts.add(++starts);
        return starts;
    }

    void endStart(long number) {
        openStarts.remove(number);
    }

    /** How many starts were taken so far. A search for children that is taken now must find those. */
    long starts() {
        return starts;
    }

    Job add(Command command, Head head, long startsBefore) {
        waiting.add(new Job(command, head, command.hasFindChildren() ? startsBefore : 0));
        return waiting.getLast();
    }

    /** Takes the next one that may be read. Null if there is none. */
    Job next() {
        if (bytes >= MAX_BYTES) {
            return null;
        }
        for (int i = 0; i < waiting.size(); i++) {
            if (openStarts.isEmpty() || openStarts.first() > waiting.get(i).startsBefore) {
                bytes += waiting.get(i).bytes;
                return waiting.remove(i);
            }
        }
        return null;
    }

    void applied(Job job) {
        bytes -= job.bytes;
    }
}
