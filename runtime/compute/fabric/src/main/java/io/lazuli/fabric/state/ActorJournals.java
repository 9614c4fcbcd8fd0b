package io.lazuli.fabric.state;

import io.lazuli.kernel.Turns;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.instance.Tenancy;
import io.lazuli.spec.role.Isolation;
import io.lazuli.storage.journal.RoleJournal;
import io.lazuli.storage.journal.RoleJournals;
import io.lazuli.support.link.JournalRequest;
import io.lazuli.support.link.Reply;
import io.lazuli.support.link.RequestException;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/**
 * The journals that one run of an actor role has open. One that was forgotten is claimed again by its next request. That is
 * safe, because events must still follow on the last stored one.
 */
public final class ActorJournals {

    private static final int MAX_OPEN = 10_000;
    /** The node keeps the ids of open journals in memory. Trusted code has no limit. */
    private static final int MAX_ID_CHARS = 1_000;

    private final RoleJournals journals;
    private final JournalRequests requests;
    private final InstanceSpec instance;
    private final Turns turns;
    private volatile boolean closed;
    private final Map<String, RoleJournal> open = Collections.synchronizedMap(new LinkedHashMap<>(16, 0.75f, true) {
        @Override
        protected boolean removeEldestEntry(Map.Entry<String, RoleJournal> eldest) {
            return size() > MAX_OPEN;
        }
    });

    public ActorJournals(RoleJournals journals, JournalRequests requests, InstanceSpec instance, Executor executor) {
        this.journals = journals;
        this.requests = requests;
        this.instance = instance;
        this.turns = new Turns(executor);
    }

    /** What still waits is not done: a late recovery would fence the next run. */
    public void close() {
        closed = true;
    }

    public CompletionStage<Reply> serve(JournalRequest request) {
        String id = request.id().persistenceId();
        boolean trusted = instance.isolation() == Isolation.NODE;
        if (!trusted && id.length() > MAX_ID_CHARS) {
            return RequestException.failed("a persistence id has at most " + MAX_ID_CHARS + " characters, not " + id.length());
        }
        // What earlier versions have stored is the default project's.
        boolean mayAdopt = instance.tenancy().project().equals(Tenancy.DEFAULT.project());
        boolean recovers = request instanceof JournalRequest.LoadSnapshot
                || (request instanceof JournalRequest.ReadEvents read && read.recover());
        return turns.run(id, () -> {
            if (closed) {
                return RequestException.failed("the instance has ended");
            }
            RoleJournal known = open.get(id);
            return known != null && !recovers ? requests.serve(known, request)
                    : journals.recover(instance.key().deployment(), id, trusted, mayAdopt).thenCompose(journal -> {
                        open.put(id, journal);
                        return requests.serve(journal, request);
                    });
        });
    }
}
