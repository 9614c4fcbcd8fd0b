package io.lazuli.cli.workflow;

import io.lazuli.api.workflow.DurableEntityApi;
import io.lazuli.api.workflow.DurableEntityApi.EntitySummary;
import io.lazuli.api.workflow.WorkflowApi;
import io.lazuli.cli.admin.Reply;
import io.lazuli.cli.terminal.CliException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = WorkflowCommand.ENTITY, synopsisSubcommandLabel = "COMMAND", mixinStandardHelpOptions = true,
        description = "Manages the durable entities of a hub, which the Durable Task SDKs have.",
        subcommands = {
            DurableEntityCommand.ListEntities.class, DurableEntityCommand.Show.class, DurableEntityCommand.Signal.class,
            DeleteEntities.class, DurableEntityCommand.Clean.class
        })
final class DurableEntityCommand {

    abstract static class EntityCall extends HubCall {

        @Override
        final String subject() {
            return "durable entities";
        }
    }

    /** A command on the entity that its first argument names. */
    private abstract static class Named extends EntityCall {

        @Parameters(index = "0", paramLabel = "ID", description = "The entity's id: @NAME@KEY, or NAME@KEY.")
        String id;
    }

    @Command(name = "list", description = "Lists durable entities in the order of their ids.")
    static final class ListEntities extends EntityCall {

        @Option(names = "--name", paramLabel = "NAME", description = "Only those of this name, in any letter case.")
        private String name;

        @Option(names = "--prefix", paramLabel = "TEXT", description = "Only ids that begin so, such as @account@eu-.")
        private String prefix;

        @Option(names = "--locked", description = "Only those that a workflow has locked.")
        private boolean locked;

        @Option(names = "--waiting", description = "Only those with waiting operations or lock requests.")
        private boolean waiting;

        @Option(names = {"-n", "--count"}, paramLabel = "N", defaultValue = "100",
                description = "At most so many; 0 for all (default: ${DEFAULT-VALUE}).")
        private int count;

        /** What {@code --json} prints. */
        record Listed(List<Reply<EntitySummary>> entities, boolean more) {}

        @Override
        void run() {
            if (count < 0) {
                throw new CliException("--count must not be negative");
            }
            Listed listed = read(count == 0 ? Integer.MAX_VALUE : count);
            if (json) {
                printJson(listed);
                return;
            }
            console().print(DurableEntityText.table(Reply.values(listed.entities())));
            if (listed.more()) {
                console().note("There may be more; '--count 0' lists all.");
            }
        }

        private Listed read(int wanted) {
            List<Reply<EntitySummary>> found = new ArrayList<>();
            String marker = null;
            do {
                Reply<DurableEntityApi.EntityPage> page = cloud().ask(DurableEntityApi.LIST, new DurableEntityApi.ListEntities(
                        account(), hub(), name, prefix, locked, waiting, Math.min(WorkflowApi.MAX_PAGE, wanted - found.size()),
                        marker));
                found.addAll(page.elements(DurableEntityApi.EntityPage::entities, "entities"));
                marker = page.value().nextMarker();
            } while (marker != null && found.size() < wanted);
            return new Listed(found, marker != null);
        }
    }

    @Command(name = "show", description = {
        "Shows a durable entity: its state, its lock, and what waits.",
        "With --json it has its whole state."})
    static final class Show extends Named {

        @Override
        void run() {
            print(cloud().ask(DurableEntityApi.SHOW, new DurableEntityApi.OfEntity(account(), hub(), id)), json,
                    DurableEntityText::of);
        }
    }

    @Command(name = "signal", description = "Sends an operation to a durable entity, and does not wait for it to run.")
    static final class Signal extends Named {

        @Parameters(index = "1", paramLabel = "OPERATION", description = "The operation's name.")
        private String operation;

        @Parameters(index = "2", arity = "0..1", paramLabel = "JSON", description = Payload.DESCRIPTION)
        private String input;

        @Mixin
        private Payload payload;

        @Option(names = "--at", paramLabel = "TIME", description = "Send it later: at '2030-01-31 14:00', or in 10m.")
        private String at;

        @Override
        void run() {
            Long atMillis = dueMillis(at);
            byte[] bytes = payload.bytes(input);
            tell(cloud().ask(DurableEntityApi.SIGNAL,
                    new DurableEntityApi.SignalEntity(account(), hub(), id, operation, atMillis, bytes)),
                    sent -> atMillis == null ? "Sent " + operation + " to " + id + "."
                            : "Scheduled " + operation + " for " + id + " at " + WorkflowText.time(atMillis) + ".");
        }
    }

    @Command(name = "clean", description = "Releases the locks that no workflow holds any more. Only damage leaves such locks.")
    static final class Clean extends EntityCall {

        @Override
        void run() {
            int released = Reply.values(cloud().pages(DurableEntityApi.CLEAN,
                    marker -> new DurableEntityApi.CleanEntities(account(), hub(), marker), DurableEntityApi.Cleaned::nextMarker))
                    .stream().mapToInt(DurableEntityApi.Cleaned::releasedLocks).sum();
            if (json) {
                printJson(Map.of("releasedLocks", released));
            } else {
                console().print("Released " + released + (released == 1 ? " orphaned lock." : " orphaned locks."));
            }
        }
    }
}
