package io.lazuli.systemtest.roles;

import io.lazuli.api.fabric.Deployment;
import io.lazuli.api.fabric.DeploymentApi;
import io.lazuli.api.fabric.OfDeployment;
import io.lazuli.api.fabric.ScalingApi.Decision;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.AdminException;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.testing.Await;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Asks for the count of one role again and again, and keeps each change and each decision. */
final class CountWatch implements AutoCloseable {
    private static final Duration INTERVAL = Duration.ofMillis(100);

    /** @param nanos when it was first seen, of {@link System#nanoTime()} */
    record Count(long nanos, int wanted, int ready) {}

    private final AdminClient admin;
    private final String deployment;
    private final String role;
    private final long beganNanos = System.nanoTime();
    private final long beganMillis = System.currentTimeMillis();
    private final CopyOnWriteArrayList<Decision> decisions = new CopyOnWriteArrayList<>();
    private final List<Count> changes = new CopyOnWriteArrayList<>();
    private volatile boolean closed;

    CountWatch(AdminClient admin, String deployment, String role) {
        this.admin = admin;
        this.deployment = deployment;
        this.role = role;
        Thread.ofPlatform().name("count-of-" + role).daemon().start(() -> {
            while (!closed) {
                ask();
                LockSupport.parkNanos(INTERVAL.toNanos());
            }
        });
    }

    private void ask() {
        try {
            Deployment.Role now = admin.call(DeploymentApi.SHOW, new OfDeployment(deployment)).roles().stream()
                    .filter(each -> each.name().equals(role)).findFirst().orElseThrow();
            now.scaling().decisions().stream().filter(decision -> decision.atMillis() >= beganMillis)
                    .forEach(decisions::addIfAbsent);
            if (changes.isEmpty() || changes.getLast().wanted() != now.instances() || changes.getLast().ready() != now.ready()) {
                changes.add(new Count(System.nanoTime(), now.instances(), now.ready()));
            }
        } catch (AdminException | CliException controllerMoves) {
            System.out.println("the count of " + role + " is not known: " + controllerMoves.getMessage());
        }
    }

    /** Waits until the condition has held once, and returns the first count of which it did. */
    Count await(String what, Predicate<Count> condition) {
        Await.until(() -> what + ": " + this, Await.PATIENCE, () -> changes.stream().anyMatch(condition));
        return changes.stream().filter(condition).findFirst().orElseThrow();
    }

    /** Those since this watch began, oldest first. */
    List<Decision> decisions() {
        return List.copyOf(decisions);
    }

    /** The time of a decision as {@link System#nanoTime()} has it. */
    long nanosOf(Decision decision) {
        return beganNanos + (decision.atMillis() - beganMillis) * 1_000_000;
    }

    int mostWanted() {
        return changes.stream().mapToInt(Count::wanted).max().orElse(0);
    }

    int mostReady() {
        return changes.stream().mapToInt(Count::ready).max().orElse(0);
    }

    @Override
    public String toString() {
        String counts = changes.stream().map(count -> time(count.nanos()) + " " + count.ready() + "/" + count.wanted())
                .collect(Collectors.joining(", "));
        return role + ": " + counts + decisions.stream().map(decision -> "\n  " + time(nanosOf(decision)) + " " + decision.from()
                + " to " + decision.to() + ": " + decision.reason()).collect(Collectors.joining());
    }

    private String time(long nanos) {
        return String.format(Locale.ROOT, "%.1f s", (nanos - beganNanos) / 1e9);
    }

    @Override
    public void close() {
        closed = true;
    }
}
