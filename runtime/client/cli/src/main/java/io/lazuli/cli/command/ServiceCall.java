package io.lazuli.cli.command;

import io.lazuli.cli.admin.AdminException;
import io.lazuli.cli.terminal.CliException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import picocli.CommandLine.Option;

/** A command with {@code --json}, on a service that nodes of earlier releases lack. */
public abstract class ServiceCall extends CloudCommand {

    @Option(names = "--json", description = "Print JSON.")
    public boolean json;

    private final String subject;

    /** @param subject what such a node does not know, such as {@code identities} */
    protected ServiceCall(String subject) {
        this.subject = subject;
    }

    protected abstract void run();

    @Override
    public final Integer call() {
        try {
            run();
            return 0;
        } catch (AdminException e) {
            throw explained(e, subject);
        }
    }

    /** Turns the refusal of a node that lacks the route into the advice to upgrade. It returns any other refusal unchanged. */
    public static RuntimeException explained(AdminException refusal, String subject) {
        return refusal.isUnknownRoute()
                ? new CliException("the node that has answered knows no " + subject + "; upgrade all nodes first") : refusal;
    }

    /** On standard error, with {@code --json} too. */
    protected final void warn(List<String> warnings) {
        warnings.forEach(warning -> console().note("lazuli: warning: " + warning));
    }

    /** In UTC, to the second. */
    public static Instant time(long epochMillis) {
        return Instant.ofEpochMilli(epochMillis).truncatedTo(ChronoUnit.SECONDS);
    }
}
