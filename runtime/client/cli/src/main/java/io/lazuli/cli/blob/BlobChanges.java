package io.lazuli.cli.blob;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Console;
import io.lazuli.net.client.Trust;
import io.lazuli.storage.client.BlobChangeCalls;
import io.lazuli.storage.client.BlobChangeCalls.Change;
import io.lazuli.storage.client.BlobChangeCalls.Page;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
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

    @Option(names = "--provenance", description = "Also print who has made each change, and where a blob was moved to.")
    private boolean provenance;

    @Option(names = "--json", description = "Print one line of JSON for each batch of changes, with its cursor.")
    private boolean json;

    @Override
    BlobClient client(List<String> endpoints, String key, Trust trust) {
        return provenance ? BlobClient.byKey(endpoints, account, key, trust) : super.client(endpoints, key, trust);
    }

    @Override
    int run(BlobClient client) {
        BlobAddress prefix = BlobAddress.parse(address);
        boolean more = true;
        while (more && !console().hasLostOutput()) {
            Page page = client.changes(prefix, cursor, Duration.ZERO, provenance);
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
                Page page = client.changes(prefix, cursor, BlobChangeCalls.MAX_WAIT, provenance);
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
            page.changes().forEach(change -> put(change, changes.addObject()));
            printJsonLine(batch.put("cursor", cursor));
        } else {
            page.changes().forEach(change -> console().print(String.format(Locale.ROOT, "%s  %-10s %12d  %s",
                    change.date().truncatedTo(ChronoUnit.SECONDS), kind(change), change.lengthBytes(),
                    Console.plain(change.name() + details(change)).replace('\n', ' '))));
        }
    }

    private static void put(Change change, ObjectNode json) {
        json.put("name", change.name()).put("kind", kind(change)).put("etag", change.etag()).put("bytes", change.lengthBytes())
                .put("atMillis", change.date().toEpochMilli());
        if (!change.author().isEmpty()) {
            json.put("author", change.author());
        }
        change.copiedFrom().ifPresent(source -> json.put("copiedFrom", source.name()));
        change.movedTo().ifPresent(target -> json.put("movedTo", target.name()));
    }

    private static String details(Change change) {
        return change.movedTo().map(target -> "  (moved to " + target.name() + ")").orElse("")
                + (change.author().isEmpty() ? "" : "  by " + change.author());
    }

    private static String kind(Change change) {
        return change.kind().name().toLowerCase(Locale.ROOT);
    }
}
