package io.lazuli.certs.acme;

import io.lazuli.kernel.config.Redactor;
import io.lazuli.kernel.ids.SystemTool;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The operator's program that sets and removes the TXT record of a DNS-01 challenge. It is called as lego's provider "exec" calls
 * it: {@code PROGRAM present|cleanup NAME. VALUE}. Blocks.
 *
 * @param timeout of one call
 * @param redactor for its output, of which the end appears in warnings
 */
record DnsHook(Path program, Map<String, String> environment, Duration timeout, Duration propagationDelay, Redactor redactor) {

    private static final Logger LOG = LoggerFactory.getLogger(DnsHook.class);
    private static final int MAX_KEPT_CHARS = 65_536;
    private static final int MAX_SHOWN_CHARS = 200;
    private static final long POLL_MILLIS = 20;

    /** The longest time of {@link #present} and {@link #cleanUp} together. */
    Duration maxDuration() {
        return timeout.multipliedBy(2).plus(propagationDelay);
    }

    /** Returns when the record has had its time to reach all name servers. */
    void present(String name, String value) throws IOException, InterruptedException {
        call("present", name, value);
        Thread.sleep(propagationDelay);
    }

    /** Also runs on an interrupted thread. A record that stays is no reason to give up a certificate, so it does not fail. */
    void cleanUp(String name, String value) {
        boolean interrupted = Thread.interrupted();
        try {
            call("cleanup", name, value);
        } catch (IOException | InterruptedException e) {
            interrupted |= e instanceof InterruptedException;
            LOG.warn("the TXT record {} with the value {} may be left: {}", name, value, e.toString());
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private void call(String action, String name, String value) throws IOException, InterruptedException {
        ProcessBuilder builder = SystemTool.builder(List.of(program.toString(), action, name, value)).redirectErrorStream(true);
        builder.environment().putAll(environment);
        Process process = builder.start();
        try {
            process.getOutputStream().close();
            StringBuilder output = new StringBuilder();
            boolean ended = awaitExit(process, output);
            if (!ended || process.exitValue() != 0) {
                throw new IOException("the DNS hook has "
                        + (ended ? "ended with " + process.exitValue() : "not ended within " + timeout.toSeconds() + " s")
                        + excerpt(output.toString()));
            }
        } finally {
            List<ProcessHandle> children = process.isAlive() ? process.descendants().toList() : List.of();
            process.destroyForcibly();
            children.forEach(ProcessHandle::destroyForcibly);
        }
    }

    /** It polls, because a read would ignore interrupts, and wait for children that have inherited the pipe. */
    private boolean awaitExit(Process process, StringBuilder output) throws IOException, InterruptedException {
        InputStream pipe = process.getInputStream();
        long deadlineNanos = System.nanoTime() + timeout.toNanos();
        boolean ended;
        do {
            ended = process.waitFor(POLL_MILLIS, TimeUnit.MILLISECONDS);
            output.append(new String(pipe.readNBytes(pipe.available()), StandardCharsets.UTF_8));
            output.delete(0, Math.max(0, output.length() - MAX_KEPT_CHARS));
        } while (!ended && System.nanoTime() - deadlineNanos < 0);
        return ended;
    }

    private String excerpt(String output) {
        String line = redactor.scrub(output).replaceAll("[\\s\\p{C}]+", " ").strip();
        return line.isEmpty() ? "" : ": " + line.substring(Math.max(0, line.length() - MAX_SHOWN_CHARS));
    }

    /** Without the environment, which has secrets. */
    @Override
    public String toString() {
        return "DnsHook[" + program + "]";
    }
}
