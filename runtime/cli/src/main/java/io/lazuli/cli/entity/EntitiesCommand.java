package io.lazuli.cli.entity;

import io.lazuli.cli.admin.Reply;
import io.lazuli.api.entity.EntityApi;
import io.lazuli.cli.command.CloudCommand;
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

    @Override
    public Integer call() {
        String[] parts = role.split("/", -1);
        if (parts.length != 2 || List.of(parts).contains("")) {
            throw new CliException("name the role as NAME/ROLE, such as shop/cart, and a key with --key; not '" + role + "'");
        }
        Reply<EntityApi.Keys> listing = admin().ask(EntityApi.LIST, new EntityApi.ListKeys(key, parts[0], parts[1]));
        if (json) {
            printJson(listing);
        } else {
            print(listing.value());
        }
        return 0;
    }

    private void print(EntityApi.Keys listing) {
        Table table = new Table("KEY", "STATE", "NODE", "INSTANCE", "MAILBOX", "IDLE", "LAST ERROR");
        for (EntityApi.Key one : listing.keys()) {
            table.row(one.key(), one.live() ? "Live" : "Asleep", one.node(), one.instance(), one.mailbox(),
                    one.live() ? TimeUnit.MILLISECONDS.toSeconds(one.idleMillis()) + "s" : "", one.lastError());
        }
        int unserved = listing.unservedShards();
        if (!listing.keys().isEmpty()) {
            console().print(table.toString());
        } else if (key != null && unserved == 0) {
            console().print("The key was asleep.");
        }
        if (key == null) {
            console().print("Live keys: " + listing.live());
        }
        if (unserved > 0) {
            console().print("Shards that no instance serves now: " + unserved + ". 'lazuli ps' shows the instances.");
        }
        if (listing.state() != null) {
            console().print(listing.state());
        } else if (listing.stateError() != null) {
            console().print("Its state cannot be shown: " + Console.plain(listing.stateError()));
        }
    }
}
