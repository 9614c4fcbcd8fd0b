package io.lazuli.cli.entity;

import io.lazuli.api.entity.EntityApi;
import io.lazuli.cli.admin.AdminException;
import io.lazuli.cli.command.CloudCommand;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Console;
import io.lazuli.cli.terminal.NumberOptions;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "ask", description = "Sends one command to an entity or an actor, and prints its answer. Nothing is sent twice.")
public final class AskCommand extends CloudCommand {

    private static final int MAX_TIMEOUT_SECONDS = 25;
    /** Longer than a node takes for any request. */
    private static final Duration PATIENCE = Duration.ofSeconds(40);

    @Parameters(index = "0", paramLabel = "NAME/ROLE/KEY", description = "The entity. For an actor role the key is the index.")
    private String address;

    @Parameters(index = "1", paramLabel = "JSON", description = "The command, such as '{\"type\": \"Add\", \"count\": 1}'.")
    private String command;

    @Option(names = "--timeout", paramLabel = "SECONDS", converter = NumberOptions.Seconds.class,
            description = "How long to wait for the answer: 1 to 25 (default: 10).")
    private int timeoutSeconds = 10;

    @Override
    public Integer call() {
        String[] parts = address.split("/", 3);
        if (parts.length < 3 || List.of(parts).contains("")) {
            throw new CliException("an entity is named NAME/ROLE/KEY, such as shop/cart/42, not '" + address + "'");
        }
        if (timeoutSeconds < 1 || timeoutSeconds > MAX_TIMEOUT_SECONDS) {
            throw new CliException("--timeout is 1 to " + MAX_TIMEOUT_SECONDS + " seconds, not " + timeoutSeconds);
        }
        EntityApi.Ask request = new EntityApi.Ask(
                parts[0], parts[1], parts[2], timeoutSeconds * 1_000, command.getBytes(StandardCharsets.UTF_8));
        try {
            String answer = admin().impatient(PATIENCE).call(EntityApi.ASK, request).answer();
            if (!answer.isEmpty()) {
                console().print(answer);
            }
            return 0;
        } catch (AdminException e) {
            throw new CliException(e.code() + ": " + Console.plain(e.getMessage()));
        }
    }
}
