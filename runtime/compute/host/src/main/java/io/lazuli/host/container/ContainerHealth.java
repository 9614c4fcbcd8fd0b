package io.lazuli.host.container;

import io.lazuli.host.PauseCredit;
import io.lazuli.host.PausedChecks;
import io.lazuli.host.log.Mask;
import io.lazuli.kernel.Clock;
import io.lazuli.packing.image.ImageConfig;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;

/** Runs the health check of a container on a thread of its own, until it is closed. Any thread; no method blocks. */
public final class ContainerHealth implements AutoCloseable {

    private static final int MAX_OUTPUT_CHARS = 160;

    private final Container container;
    private final ImageConfig.HealthCheck check;
    private final Mask mask;
    private final LongSupplier pausedNanos;
    private final long begunNanos = Clock.system().nanos();
    private final CountDownLatch closed = new CountDownLatch(1);
    private volatile CheckHistory history = CheckHistory.EMPTY;

    /** @param pausedNanos the sum of the run's pauses. See {@link PausedChecks} */
    public ContainerHealth(Container container, ImageConfig.HealthCheck check, Mask mask, LongSupplier pausedNanos) {
        this.container = container;
        this.check = check;
        this.mask = mask;
        this.pausedNanos = pausedNanos;
        Thread.ofPlatform().daemon().name("image-health").start(this::keepChecking);
    }

    /** Empty if it is healthy. */
    public String problem() {
        return history.problem();
    }

    public boolean isInStartPeriod() {
        return TimeUnit.NANOSECONDS.toMillis(Clock.system().nanos() - begunNanos) < check.startPeriodMillis();
    }

    private void keepChecking() {
        PausedChecks pausedChecks = new PausedChecks();
        try {
            do {
                PauseCredit pauses = new PauseCredit(pausedNanos);
                String failure = checkOnce();
                if (!pausedChecks.excuses(!failure.isEmpty(), pauses)) {
                    history = history.after(failure, check.retries());
                }
            } while (!closed.await(history.waitMillis(check.intervalMillis()), TimeUnit.MILLISECONDS));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private String checkOnce() throws InterruptedException {
        FutureTask<String> run = new FutureTask<>(container::runCheck);
        Thread runner = Thread.ofPlatform().daemon().name("image-check").start(run);
        try {
            return failureIn(run.get(check.timeoutMillis(), TimeUnit.MILLISECONDS));
        } catch (ExecutionException e) {
            return "the command of its health check has failed: " + mask.apply(String.valueOf(e.getCause().getMessage()));
        } catch (TimeoutException e) {
            // A pause may keep the check from starting until after a kill.
            do {
                container.killCheck();
            } while (!runner.join(Duration.ofSeconds(1)) && closed.getCount() > 0);
            return "the command of its health check has not ended within " + check.timeoutMillis() + " ms";
        }
    }

    private String failureIn(String answer) {
        int lastLine = answer.lastIndexOf('\n') + 1;
        String exitCode = ContainerShell.printable(mask.apply(answer.substring(lastLine)));
        if (exitCode.equals("0")) {
            return "";
        }
        String output = ContainerErrors.plain(mask.apply(answer.substring(0, lastLine)));
        return "the command of its health check has exited with code " + exitCode
                + (output.isEmpty() ? "" : ": " + output.substring(0, Math.min(output.length(), MAX_OUTPUT_CHARS)));
    }

    @Override
    public void close() {
        closed.countDown();
    }
}
