package io.lazuli.node;

import io.lazuli.kernel.config.FileDescriptors;
import io.lazuli.net.listen.ClientPorts;
import io.lazuli.net.listen.DescriptorBudget;
import io.lazuli.service.Descriptor;
import io.lazuli.service.Service;
import io.lazuli.service.ServiceContext;
import io.lazuli.service.periodic.Periodic;
import java.time.Duration;

/** Measures the file descriptors that are left for clients, and warns when there are too few. */
final class NodeFileDescriptors implements Service {

    private static final String NAME = "file-descriptors";
    private static final Duration INTERVAL = Duration.ofSeconds(2);
    /** A minute. A node without descriptors cannot be asked, so the warning must outlast its cause. */
    private static final int WARNING_POLLS = 30;

    private final Recent shortages = new Recent(FileDescriptors.shortages());
    private final Recent refusals = new Recent(0);

    @Override
    public Descriptor describe() {
        return Descriptor.named(NAME);
    }

    @Override
    public void start(ServiceContext node) {
        DescriptorBudget budget = node.require(ClientPorts.class).descriptors();
        poll(node, budget);
        node.repeat(new Periodic.OnEveryNode(NAME, INTERVAL, () -> poll(node, budget)));
    }

    private void poll(ServiceContext node, DescriptorBudget budget) {
        long limit = FileDescriptors.limit();
        if (limit > 0) {
            budget.measured(limit, FileDescriptors.areExhausted() ? limit : FileDescriptors.countOpen());
        }
        boolean failed = shortages.hasGrown(FileDescriptors.shortages());
        boolean refused = refusals.hasGrown(budget.refusals());
        if (failed || refused) {
            node.warnings().raise(NAME, node.place().id().value() + " has " + FileDescriptors.SHORTAGE + " (its limit is " + limit
                    + "): " + (failed ? "it could not open files" : "it has refused clients to keep a reserve for the store")
                    + "; " + FileDescriptors.REMEDY);
        } else {
            node.warnings().clear(NAME);
        }
    }

    /** Whether a counter has grown in the last {@link #WARNING_POLLS}. */
    private static final class Recent {

        private long seen;
        private int pollsLeft;

        Recent(long count) {
            seen = count;
        }

        boolean hasGrown(long count) {
            pollsLeft = count > seen ? WARNING_POLLS : Math.max(0, pollsLeft - 1);
            seen = count;
            return pollsLeft > 0;
        }
    }
}
