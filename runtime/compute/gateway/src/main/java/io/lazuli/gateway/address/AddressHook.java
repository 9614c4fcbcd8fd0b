package io.lazuli.gateway.address;

import io.lazuli.kernel.Clock;
import io.lazuli.kernel.NodeWarnings;
import io.lazuli.kernel.ids.SystemTool;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;

/** Calls the operator's program {@code PROGRAM ADDRESS NODE} while this node holds the address. Each run blocks. */
final class AddressHook implements Runnable {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final String WARNING = "virtual-ip-hook";

    private final List<String> command;
    private final BooleanSupplier holds;
    private final BooleanSupplier provesMajority;
    private final NodeWarnings warnings;
    private final Clock clock;
    private final String failure;
    private final HookSchedule schedule = new HookSchedule();

    /** @param provesMajority may block */
    AddressHook(Path program, String address, String node, BooleanSupplier holds, BooleanSupplier provesMajority,
            NodeWarnings warnings, Clock clock) {
        // This kills the hook's children too, which would keep its output open.
        this.command = List.of("timeout", "--signal=KILL", Long.toString(TIMEOUT.toSeconds()), program.toString(), address, node);
        this.failure = node + " holds " + address + ", but its hook " + program + " fails, so visitors may not get there: ";
        this.holds = holds;
        this.provesMajority = provesMajority;
        this.warnings = warnings;
        this.clock = clock;
    }

    @Override
    public void run() {
        if (!holds.getAsBoolean()) {
            warnings.clear(WARNING);
        }
        if (!schedule.isDue(holds.getAsBoolean(), clock.nanos())
                || !schedule.allows(provesMajority.getAsBoolean(), clock.nanos()) || !holds.getAsBoolean()) {
            return;
        }
        try {
            SystemTool.run(command, TIMEOUT.multipliedBy(2));
            schedule.ended(true, clock.nanos());
            warnings.clear(WARNING);
        } catch (IOException e) {
            schedule.ended(false, clock.nanos());
            warnings.raise(WARNING, failure + e.getMessage());
        }
    }
}
