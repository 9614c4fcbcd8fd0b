package io.lazuli.systemtest.services;

import io.lazuli.testing.TestCloud;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * The one node that the tests of contracts and rights share. It has the {@link ToyService} too. A class that uses it is extended
 * with this, and holds the {@link #LOCK}. A class that leaves it unfit has the last {@code @Order}, and discards it.
 */
public final class ContractNode implements BeforeAllCallback {

    public static final String LOCK = "the node of the contracts";
    public static final String ADMIN_TOKEN = "the-token-of-the-administrator";
    /** The one route that a shipped node lacks. */
    public static final String TOY_ROUTE = "/api/v1/mottos/{account}";

    static final ToyService TOY = new ToyService();

    private static Optional<TestCloud> running = Optional.empty();

    /** Starts it if it does not run. */
    public static synchronized TestCloud cloud() {
        if (running.isEmpty()) {
            // A new cloud deletes no account's data for the time of one lease.
            running = Optional.of(TestCloud.startWith(() -> List.of(TOY), 1, "lazuli.admin.token = " + ADMIN_TOKEN,
                    "lazuli.store.max-groups = 1", "lazuli.fabric.accounts.lease = 15s"));
        }
        return running.orElseThrow();
    }

    public static synchronized void discard() {
        Optional<TestCloud> used = running;
        running = Optional.empty();
        used.ifPresent(TestCloud::close);
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        context.getRoot().getStore(ExtensionContext.Namespace.GLOBAL)
                .getOrComputeIfAbsent(ContractNode.class, any -> (AutoCloseable) ContractNode::discard);
    }
}
