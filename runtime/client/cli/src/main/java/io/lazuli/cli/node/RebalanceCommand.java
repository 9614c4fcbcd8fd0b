package io.lazuli.cli.node;

import io.lazuli.api.Empty;
import io.lazuli.api.fabric.RebalanceApi;
import io.lazuli.api.fabric.RebalanceApi.Move;
import io.lazuli.api.fabric.RebalanceApi.Rebalancing;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.AdminException;
import io.lazuli.cli.command.CloudCommand;
import io.lazuli.cli.local.Processes;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.NumberOptions;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Has the instances evened out now, and tells each move until none is left. */
@Command(name = "rebalance", description = {
    "Evens out the role instances over the nodes, one at a time.",
    "The cloud does so by itself some minutes after a node has joined or returned."})
public final class RebalanceCommand extends CloudCommand {

    private static final int UNAVAILABLE = 503;

    @Option(names = "--no-wait", description = "Return when it has begun.")
    private boolean noWait;

    @Option(names = "--timeout", paramLabel = "SECONDS", defaultValue = "600", converter = NumberOptions.Seconds.class,
            description = "How long to wait (default: ${DEFAULT-VALUE}).")
    private int timeoutSeconds;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Override
    public Integer call() {
        AdminClient admin = admin();
        long deadlineNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(timeoutSeconds);
        Rebalancing now = admin.call(RebalanceApi.BEGIN, Empty.INSTANCE);
        Set<Move> known = new HashSet<>(now.moves());
        List<Move> made = new ArrayList<>();
        while (!noWait && !now.state().equals(Rebalancing.IDLE)) {
            if (System.nanoTime() - deadlineNanos > 0) {
                throw new CliException("the instances are not even after " + timeoutSeconds + " s: " + now.detail()
                        + "; the cloud goes on with it");
            }
            console().progress(now.detail());
            Processes.pause();
            now = next(admin, now);
            for (Move move : now.moves()) {
                if (known.add(move)) {
                    made.add(move);
                    tell(move);
                }
            }
        }
        console().clearProgress();
        conclude(new Rebalancing(now.controllerEpoch(), now.state(), now.detail(), made, now.staying()));
        return 0;
    }

    /** A controller that takes over is asked anew. */
    private Rebalancing next(AdminClient admin, Rebalancing last) {
        try {
            Rebalancing now = admin.call(RebalanceApi.GET, Empty.INSTANCE);
            return now.controllerEpoch() == last.controllerEpoch() ? now : admin.call(RebalanceApi.BEGIN, Empty.INSTANCE);
        } catch (AdminException e) {
            if (e.status() != UNAVAILABLE) {
                throw e;
            }
            return new Rebalancing(last.controllerEpoch(), last.state(), e.getMessage(), last.moves(), last.staying());
        }
    }

    private void tell(Move move) {
        if (!json) {
            console().clearProgress();
            console().print(move.error().isEmpty()
                    ? move.instance() + " moved from " + move.from() + " to " + move.to() + ": " + move.reason() + "."
                    : "The move of " + move.instance() + " to " + move.to() + " was given up: " + move.error());
        }
    }

    private void conclude(Rebalancing result) {
        if (json) {
            printJson(result);
        } else if (!result.state().equals(Rebalancing.IDLE)) {
            console().print("Rebalancing has begun: " + result.detail() + ". 'lazuli ps' shows how far it is.");
        } else {
            result.staying().forEach(one -> console().print(one.role() + " stays uneven: " + one.reason()));
            console().print(result.staying().isEmpty() ? "The instances are as even as the nodes' room allows."
                    : "No other instance has to move.");
        }
    }
}
