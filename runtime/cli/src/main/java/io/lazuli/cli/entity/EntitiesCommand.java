package io.lazuli.cli.entity;

import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.command.CloudCommand;
import io.lazuli.cli.command.Query;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Console;
import io.lazuli.cli.terminal.Table;
import java.util.List;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "entities", description = "Shows the live keys of an entity role: the 100 with the fullest mailboxes, errors or "
        + "the latest commands.")
public final class EntitiesCommand extends CloudCommand {

    @Parameters(paramLabel = "NAME/ROLE", description = "The entity role.")
    private String role;

    @Option(names = "--key", paramLabel = "KEY", description = "Only this key, with its state if the role has a 'state' command.")
    private String key;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    static String path(String[] deploymentAndRole) {
        return deploymentPath(deploymentAndRole[0]) + "/entities/" + AdminClient.encode(deploymentAndRole[1]);
    }

    @Override
    public Integer call() {
        String[] parts = role.split("/", -1);
        if (parts.length != 2 || List.of(parts).contains("")) {
            throw new CliException("name the role as NAME/ROLE, such as shop/cart, and a key with --key; not '" + role + "'");
        }
        JsonNode listing = admin().get(path(parts) + new Query().add("key", key));
        if (json) {
            printJson(listing);
        } else {
            print(listing);
        }
        return 0;
    }

    private void print(JsonNode listing) {
        Table table = new Table("KEY", "STATE", "NODE", "INSTANCE", "MAILBOX", "IDLE", "LAST ERROR");
        for (JsonNode one : listing.path("keys")) {
            boolean live = one.path("live").asBoolean();
            table.row(one.path("key").asText(), live ? "Live" : "Asleep", one.path("node").asText(), one.path("instance"),
                    one.path("mailbox"), live ? TimeUnit.MILLISECONDS.toSeconds(one.path("idleMillis").asLong()) + "s" : "",
                    one.path("lastError").asText());
        }
        int unserved = listing.path("unservedShards").asInt();
        if (!listing.path("keys").isEmpty()) {
            console().print(table.toString());
        } else if (key != null && unserved == 0) {
            console().print("The key was asleep.");
        }
        if (key == null) {
            console().print("Live keys: " + listing.path("live"));
        }
        if (unserved > 0) {
            console().print("Shards that no instance serves now: " + unserved + ". 'lazuli ps' shows the instances.");
        }
        if (listing.has("state")) {
            console().print(listing.path("state").asText());
        } else if (listing.has("stateError")) {
            console().print("Its state cannot be shown: " + Console.plain(listing.path("stateError").asText()));
        }
    }
}
