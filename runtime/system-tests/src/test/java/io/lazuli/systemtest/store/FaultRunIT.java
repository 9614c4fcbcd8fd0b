package io.lazuli.systemtest.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.lazuli.systemtest.support.FaultKind;
import io.lazuli.testing.process.Launcher;
import io.lazuli.testing.process.LazuliCloud;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.LongForm;
import java.io.IOException;
import java.io.Writer;
import java.lang.management.ManagementFactory;
import java.lang.management.OperatingSystemMXBean;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * What clients notice of the faults of machines, and that promises are kept all the same. The times are printed and written to
 * {@code target/fault-run.md}, and each request to {@code target/fault-run.csv}; none is asserted.
 *
 * <p>Versions are compared with {@code -Dlazuli.fault.run=kill:20,pause:10,partition:10,disk:3,power:10} (see {@link FaultKind})
 * and {@code -Dlazuli.fault.launcher=DIR/bin/lazuli} of another build. More:
 * {@code lazuli.fault.requestsPerSecond} (100; without a plan: 40), {@code groups} of the store (1), {@code wholeSeconds} until a
 * cloud counts as one that does not heal (120), {@code deadSeconds} of a killed node (10; short form: 2),
 * {@code warmUpSeconds} of each new cloud (30; without a plan: 0), and {@code nodeOptions} of the nodes' JVMs.
 */
@Tag(Area.STORE)
class FaultRunIT {

    private static final String FIXED_PLAN = LongForm.choose("disk:1", "kill-leader:1,pause:1,partition:1,disk:1,power:1");

    @Test
    void nothingIsLostComesBackOrIsGivenToTwoWhateverHappensToAMachine() throws Exception {
        String plan = System.getProperty("lazuli.fault.run", "");
        boolean isShort = plan.isEmpty() && !LongForm.isOn();
        int wholeSeconds = Integer.getInteger("lazuli.fault.wholeSeconds", 120);
        String given = System.getProperty("lazuli.fault.launcher", "");
        Path launcher = given.isEmpty() ? LazuliCloud.launcher() : Path.of(given).toAbsolutePath();
        FaultRun.Settings settings = new FaultRun.Settings(
                launcher, Integer.getInteger("lazuli.fault.requestsPerSecond", plan.isEmpty() ? 40 : 100),
                Integer.getInteger("lazuli.fault.groups", 1), wholeSeconds * 1_000L,
                System.getProperty("lazuli.fault.nodeOptions", isShort ? Launcher.nodeOptions(3) : "-XX:TieredStopAtLevel=1"),
                Duration.ofSeconds(Integer.getInteger("lazuli.fault.deadSeconds", isShort ? 2 : 10)),
                Duration.ofSeconds(Integer.getInteger("lazuli.fault.warmUpSeconds", plan.isEmpty() ? 0 : 30)));
        try (Writer requests = Files.newBufferedWriter(Path.of("target", "fault-run.csv"))) {
            FaultRun run = new FaultRun(settings, requests);
            for (Map.Entry<FaultKind, Integer> entry : FaultKind.plan(plan.isEmpty() ? FIXED_PLAN : plan).entrySet()) {
                run.run(entry.getKey(), entry.getValue());
                publish(settings, run.report());
            }
            assertEquals(List.of(), run.report().problems());
            assumeFalse(run.report().isEmpty(), () -> run.report().markdown());
        }
    }

    private static void publish(FaultRun.Settings settings, FaultReport report) throws IOException {
        OperatingSystemMXBean machine = ManagementFactory.getOperatingSystemMXBean();
        String text = String.format(Locale.ROOT,
                "%d requests a second, %d groups, %s; load of the machine: %.1f on %d cores. "
                        + "Times in seconds: median, worst.%n%n%s",
                settings.requestsPerSecond(), settings.groups(), settings.launcher(), machine.getSystemLoadAverage(),
                machine.getAvailableProcessors(), report.markdown());
        Files.writeString(Path.of("target", "fault-run.md"), text);
        System.out.println(text);
    }
}
