package io.lazuli.cli.entity;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lazuli.api.ApiJson;
import io.lazuli.api.entity.EntityApi;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.AdminException;
import io.lazuli.cli.admin.Reply;
import io.lazuli.cli.command.CloudCommand;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Console;
import io.lazuli.cli.terminal.Table;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "entities", description = "Shows the live keys of an entity role: the 100 with the fullest mailboxes, errors or "
        + "the latest commands.")
public final class EntitiesCommand extends CloudCommand {

    private static final int SHOWN_EVENTS = 20;

    @Parameters(paramLabel = "NAME/ROLE", description = "The entity role.")
    private String role;

    @Option(names = "--key", paramLabel = "KEY",
            description = "Only this key, with its reminders, and its state if the role has a 'state' command.")
    private String key;

    @Option(names = "--events", description = "With --key: also its last " + SHOWN_EVENTS + " events.")
    private boolean events;

    @Option(names = "--before", paramLabel = "NUMBER", description = "With --events: the events before this one.")
    private Long before;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Override
    public Integer call() {
        String[] parts = role.split("/", -1);
        if (parts.length != 2 || List.of(parts).contains("")) {
            throw new CliException("name the role as NAME/ROLE, such as shop/cart, and a key with --key; not '" + role + "'");
        }
        boolean oneKey = key != null && !key.isEmpty();
        if (events && !oneKey) {
            throw new CliException("--events shows the events of one key; name it with --key");
        }
        if (before != null && !events) {
            throw new CliException("--before chooses among events; add --events");
        }
        AdminClient admin = admin();
        Reply<EntityApi.Keys> listing = admin.ask(EntityApi.LIST, new EntityApi.ListKeys(key, null, parts[0], parts[1]));
        Optional<Reply<EntityApi.Stored>> stored = oneKey ? stored(admin, parts[0], parts[1]) : Optional.empty();
        if (json) {
            printJson(stored.isEmpty() ? listing : joined(listing, stored.get()));
        } else {
            printKeys(listing.value());
            stored.ifPresent(reply -> printStored(reply.value()));
            printState(listing.value());
        }
        return 0;
    }

    /** Nodes of earlier releases lack the route, and the store may be away. The rest is still shown then. */
    private Optional<Reply<EntityApi.Stored>> stored(AdminClient admin, String deployment, String roleName) {
        try {
            return Optional.of(admin.ask(
                    EntityApi.STORED, new EntityApi.ReadStored(deployment, roleName, key, events ? SHOWN_EVENTS : 0, before)));
        } catch (AdminException e) {
            boolean olderNode = e.isUnknownRoute();
            if (events) {
                throw olderNode ? new CliException("the node's release cannot show events; upgrade the cloud") : e;
            }
            console().note("lazuli: warning: reminders cannot be shown: "
                    + (olderNode ? "the node has an earlier release" : e.getMessage()));
            return Optional.empty();
        }
    }

    /** An empty list of events that nobody asked for would say that there are none. */
    private ObjectNode joined(Reply<EntityApi.Keys> listing, Reply<EntityApi.Stored> stored) {
        ObjectNode both = ApiJson.object();
        List.of(listing, stored).forEach(reply -> reply.json().forEachEntry(both::set));
        return events ? both : both.remove(List.of("events", "moreEvents"));
    }

    private void printKeys(EntityApi.Keys listing) {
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
    }

    private void printStored(EntityApi.Stored stored) {
        console().print(StoredTables.reminders(stored));
        if (events) {
            console().print(StoredTables.events(stored));
        }
    }

    /** Scripts find the state in the last line. */
    private void printState(EntityApi.Keys listing) {
        if (listing.state() != null) {
            console().print(Console.plain(listing.state()));
        } else if (listing.stateError() != null) {
            console().print("Its state cannot be shown: " + Console.plain(listing.stateError()));
        }
    }
}
