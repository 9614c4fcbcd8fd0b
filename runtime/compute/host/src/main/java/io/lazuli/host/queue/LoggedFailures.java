package io.lazuli.host.queue;

import io.lazuli.host.ErrorLine;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.SequencedSet;

/** Remembers whose stack traces a receiver has logged, so that the retries of one message do not fill the log. Any thread. */
final class LoggedFailures {

    static final int MAX_REMEMBERED = 256;

    /** It keeps no exception, which could be large. */
    private record Key(String messageId, int failureHash) {}

    private final SequencedSet<Key> logged = new LinkedHashSet<>();

    /** Returns false if this message has failed with the same error at the same place before. */
    boolean isNew(String messageId, Throwable failure) {
        Key key = new Key(messageId, Objects.hash(ErrorLine.of(failure), List.of(failure.getStackTrace())));
        synchronized (logged) {
            boolean added = logged.add(key);
            if (logged.size() > MAX_REMEMBERED) {
                logged.removeFirst();
            }
            return added;
        }
    }
}
