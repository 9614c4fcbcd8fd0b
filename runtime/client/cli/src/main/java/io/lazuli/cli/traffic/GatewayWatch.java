package io.lazuli.cli.traffic;

import io.lazuli.api.fabric.OfDeployment;
import io.lazuli.api.fabric.TrafficApi;
import io.lazuli.api.fabric.TrafficApi.Traffic;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.AdminException;
import io.lazuli.cli.admin.Reply;
import io.lazuli.cli.diagnosis.Words;
import io.lazuli.cli.local.Processes;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Console;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** Waits until the reachable gateways follow a stored change of a deployment's traffic. */
record GatewayWatch(AdminClient admin, Console console, String name, int timeoutSeconds) {

    /** More than the default time for which a request may be silent. */
    static final int TIMEOUT_SECONDS = 90;
    static final String TIMEOUT_HELP =
            "How long to wait for the gateways (default: " + TIMEOUT_SECONDS + "). The change stays afterwards.";

    /**
     * @param holds whether a state still has the change
     * @param drains whether the requests under way must have ended too
     */
    Reply<Traffic> await(Reply<Traffic> stored, Predicate<Traffic> holds, boolean drains) {
        long startNanos = System.nanoTime();
        try {
            for (Reply<Traffic> reply = stored; holds.test(reply.value()); reply = poll()) {
                Optional<String> obstacle = obstacle(reply.value().gateways(), drains);
                if (obstacle.isEmpty()) {
                    return reply;
                }
                if (System.nanoTime() - startNanos >= TimeUnit.SECONDS.toNanos(timeoutSeconds)) {
                    throw unconfirmed("the wait for " + obstacle.get() + " has timed out");
                }
                console.progress("Waiting for " + obstacle.get());
            }
            throw new CliException("another change has replaced this one; 'lazuli traffic " + name + "' shows what holds now");
        } finally {
            console.clearProgress();
        }
    }

    private Reply<Traffic> poll() {
        Processes.pause();
        try {
            return admin.ask(TrafficApi.SHOW, new OfDeployment(name));
        } catch (AdminException | CliException failure) {
            throw unconfirmed("the gateways could not be asked (" + failure.getMessage() + ")");
        }
    }

    private static CliException unconfirmed(String reason) {
        return new CliException("the change is stored, but " + reason + "; repeat the command to wait again");
    }

    static Optional<String> obstacle(TrafficApi.Gateways gateways, boolean drains) {
        int pending = gateways.behind() + gateways.silent();
        if (pending > 0 || gateways.following() == 0) {
            return Optional.of(Words.count(Math.max(1, pending), "gateway"));
        }
        return drains && gateways.requestsUnderWay() > 0
                ? Optional.of(Words.count(gateways.requestsUnderWay(), "request") + " under way") : Optional.empty();
    }
}
