package io.lazuli.cli.blob;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Console;
import io.lazuli.storage.client.BlobChangeCalls;
import io.lazuli.storage.client.BlobChangeCalls.Change;
import io.lazuli.storage.client.BlobChangeCalls.Page;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "changes", description = {
    "Prints what has changed in a container since a cursor, and the next cursor.",
    "Without a cursor it begins now. From its first use on, the container records its changes."})
final class BlobChanges extends BlobCommand.InAccount {

    @Parameters(paramLabel = "CONTAINER[/PREFIX]", description = "The container, and what the names begin with.")
    private String address;

    @Option(names = "--cursor", paramLabel = "CURSOR",
            description = "Begin behind this cursor, which an earlier run has printed.")
    private String cursor = "";

    @Option(names = {"-f", "--follow"}, description = "Keep running and print new changes.")
    private boolean follow;

    @Option(names = "--json", description = "Print one line of JSON for each batch of changes, with its cursor.")
    private boolean json;

    @Override
    int run(BlobClient client) {
        BlobAddress prefix = BlobAddress.parse(address);
        boolean more = true;
        while (more && !console().hasLostOutput()) {
            Page page = client.changes(prefix, cursor, Duration.ZERO);
            print(page);
            more = page.more();
        }
        if (follow) {
            follow(client, prefix);
        } else if (!json) {
            console().print("Cursor: " + cursor);
        }
        return 0;
    }

    private void follow(BlobClient client, BlobAddress prefix) {
        console().note("Waiting for changes. Stop with Ctrl+C.");
        boolean away = false;
        while (!console().hasLostOutput()) {
            try {
                Page page = client.changes(prefix, cursor, BlobChangeCalls.MAX_WAIT);
                away = false;
                if (page.changes().isEmpty()) {
                    cursor = page.cursor();
                } else {
                    print(page);
                }
            } catch (CliException e) {
                if (!client.isCloudAway() || Thread.currentThread().isInterrupted()) {
                    throw e;
                }
                if (!away) {
                    console().note("lazuli: warning: " + e.getMessage() + "; trying on");
                }
                away = true;
            }
        }
    }

    private void print(Page page) {
        cursor = page.cursor();
        if (json) {
            ObjectNode batch = JsonNodeFactory.instance.objectNode();
            ArrayNode changes = batch.putArray("changes");
            page.changes().forEach(change -> changes.addObject().put("name", change.name()).put("kind", kind(change))
                    .put("etag", change.etag()).put("bytes", change.lengthBytes()).put("atMillis", change.date().toEpochMilli()));
            printJsonLine(batch.put("cursor", cursor));
        } else {
            page.changes().forEach(change -> console().print(String.format(Locale.ROOT, "%s  %-10s %12d  %s",
                    change.date().truncatedTo(ChronoUnit.SECONDS), kind(change), change.lengthBytes(),
                    Console.plain(change.name()).replace('\n', ' '))));
        }
    }

    private static String kind(Change change) {
        return change.kind().name().toLowerCase(Locale.ROOT);
    }
}
