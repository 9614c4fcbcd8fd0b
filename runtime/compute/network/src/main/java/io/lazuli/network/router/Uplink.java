package io.lazuli.network.router;

import io.lazuli.network.rules.AddressPlan;
import io.lazuli.network.rules.RouteScripts;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The way out of a router: slirp4netns turns its packets into sockets of the machine. It ends with this JVM at the latest. */
public final class Uplink implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Uplink.class);
    private static final long START_TIMEOUT_SECONDS = 30;
    /** Java passes only the standard streams, and slirp4netns prints to its output. */
    private static final String MOVE_STREAMS = "exec \"$@\" 3<&0 4>&1 </dev/null >/dev/null";

    private final Process process;
    private volatile String complaint = "";

    /** Returns when the router has its default routes. */
    public Uplink(RouterProcess router, AddressPlan plan) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(router.programs.setsid(), "/bin/sh", "-c", MOVE_STREAMS, "uplink",
                router.programs.slirp(), "--exit-fd=3", "--ready-fd=4", "--configure", "--mtu=" + RouteScripts.MTU_BYTES,
                "--cidr=" + plan.uplink(), "--disable-host-loopback", "--disable-dns", "--enable-seccomp");
        if (plan.ipv6()) {
            builder.command().add("--enable-ipv6");
        }
        builder.command().addAll(List.of(Long.toString(router.pid()), AddressPlan.UPLINK_DEVICE));
        builder.environment().clear();
        process = builder.start();
        CompletableFuture<Void> logged = CompletableFuture.runAsync(this::logErrors,
                task -> Thread.ofPlatform().daemon().name("uplink-errors").start(task));
        CompletableFuture<Void> timeout = CompletableFuture.runAsync(this::close,
                CompletableFuture.delayedExecutor(START_TIMEOUT_SECONDS, TimeUnit.SECONDS));
        try {
            if (process.getInputStream().read() != '1') {
                logged.completeOnTimeout(null, 1, TimeUnit.SECONDS).join();
                throw new IOException("slirp4netns does not start: " + complaint);
            }
            router.own().ip(new RouteScripts(plan).uplink());
        } catch (IOException e) {
            close();
            throw e;
        } finally {
            timeout.cancel(false);
        }
    }

    private void logErrors() {
        try (BufferedReader errors = process.errorReader(StandardCharsets.UTF_8)) {
            for (String line = errors.readLine(); line != null; line = errors.readLine()) {
                LOG.debug("slirp4netns: {}", line);
                complaint = complaint.isEmpty() && !line.startsWith("WARNING") ? line : complaint;
            }
        } catch (IOException e) {
            LOG.debug("slirp4netns has ended", e);
        }
    }

    public boolean isAlive() {
        return process.isAlive();
    }

    @Override
    public void close() {
        process.toHandle().destroyForcibly();
    }
}
