package io.lazuli.systemtest.services;

import io.lazuli.testing.TestCloud;
import io.lazuli.testsupport.Fixture;
import java.util.List;
import java.util.Optional;

/**
 * The one node that the tests of contracts and rights share. It has the {@link ToyService} too. A class that uses it holds the
 * {@link #LOCK}. A class that leaves it unfit has the last {@code @Order}, and closes it.
 */
@Fixture(Fixture.Scope.JVM)
public final class ContractNode implements AutoCloseable {

    public static final String LOCK = "the node of the contracts";
    public static final String ADMIN_TOKEN = "the-token-of-the-administrator";
    /** The one route that a shipped node lacks. */
    public static final String TOY_ROUTE = "/api/v1/mottos/{account}";

    final ToyService toy = new ToyService();

    private Optional<TestCloud> running = Optional.empty();

    /** Starts it if it does not run. */
    public synchronized TestCloud cloud() {
        if (running.isEmpty()) {
            // A new cloud deletes no account's data for the time of one lease.
            running = Optional.of(TestCloud.startWith(() -> List.of(toy), 1, "lazuli.admin.token = " + ADMIN_TOKEN,
                    "lazuli.store.max-groups = 1", "lazuli.fabric.accounts.lease = 15s"));
        }
        return running.orElseThrow();
    }

    @Override
    public synchronized void close() {
        Optional<TestCloud> used = running;
        running = Optional.empty();
        used.ifPresent(TestCloud::close);
    }
}
