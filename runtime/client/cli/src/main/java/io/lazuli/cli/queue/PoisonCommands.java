package io.lazuli.cli.queue;

import io.lazuli.cli.admin.Reply;
import io.lazuli.api.storage.QueueApi;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.command.CloudCommand;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Table;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands for messages that a queue role has given up. */
final class PoisonCommands {

    private static final String SUFFIX = "-poison";
    private static final int SHOWN_TEXT_LENGTH = 40;

    private PoisonCommands() {}

    /** A role's queue, and the number of messages in its poison queue. */
    private record Found(String queue, long poisoned) {

        /** @param name of either queue */
        static Found of(AdminClient admin, QueueAccount account, String name) {
            Map<String, Long> counts = new HashMap<>();
            Reply.values(account.queues(admin)).forEach(queue -> counts.put(queue.name(), queue.approximateMessageCount()));
            String queue = name.endsWith(SUFFIX) && !counts.containsKey(name + SUFFIX)
                    ? name.substring(0, name.length() - SUFFIX.length()) : name;
            if (!counts.containsKey(queue) && !counts.containsKey(queue + SUFFIX)) {
                throw new CliException(
                        "there is no queue '" + name + "'; 'lazuli queue list" + account.option() + "' shows the queues");
            }
            return new Found(queue, counts.getOrDefault(queue + SUFFIX, 0L));
        }
    }

    /** What {@code queue poison --json} prints. */
    record Shown(long approximateMessageCount, List<Reply<QueueApi.Message>> messages) {}

    @Command(name = "poison", description = "Shows the oldest messages that a queue role has given up, with their last errors.")
    static final class Show extends CloudCommand {

        @Mixin
        private QueueAccount account;

        @Parameters(paramLabel = "QUEUE", description = "The role's queue.")
        private String queue;

        @Option(names = "--json", description = "Print JSON, with the whole texts.")
        private boolean json;

        @Override
        public Integer call() {
            AdminClient admin = account.in(admin());
            Found found = Found.of(admin, account, queue);
            List<Reply<QueueApi.Message>> messages = found.poisoned() == 0 ? List.of()
                    : account.peek(admin, found.queue() + SUFFIX, QueueApi.MAX_MESSAGES)
                            .elements(QueueApi.Messages::messages, "messages");
            if (json) {
                printJson(new Shown(found.poisoned(), messages));
            } else if (found.poisoned() == 0) {
                console().note("The queue has no poison messages. One that fails comes here only after its last attempt.");
            } else {
                Table table = new Table("GIVEN UP", "TEXT", "LAST ERROR");
                Reply.values(messages).forEach(message -> table.row(
                        Instant.ofEpochSecond(message.insertedAtMillis() / 1_000), shortened(message.text()), message.error()));
                console().print(table.toString());
                console().note(messages.size() + " of " + found.poisoned() + " shown. 'lazuli queue requeue " + found.queue()
                        + account.option() + "' puts them back.");
            }
            return 0;
        }

        private static String shortened(String text) {
            return text.codePointCount(0, text.length()) <= SHOWN_TEXT_LENGTH
                    ? text : text.substring(0, text.offsetByCodePoints(0, SHOWN_TEXT_LENGTH)) + "...";
        }
    }

    @Command(name = "requeue", description = "Puts poison messages back into their queue, for new attempts.")
    static final class Requeue extends CloudCommand {

        @Mixin
        private QueueAccount account;

        @Parameters(paramLabel = "QUEUE", description = "The role's queue.")
        private String queue;

        @Option(names = {"-n", "--count"}, paramLabel = "N", description = "Only the oldest N messages (default: all).")
        private long count = Long.MAX_VALUE;

        @Option(names = "--json", description = "Print JSON.")
        private boolean json;

        @Override
        public Integer call() {
            if (count < 1) {
                throw new CliException("--count must be at least 1, not " + count);
            }
            AdminClient admin = account.in(admin());
            Found found = Found.of(admin, account, queue);
            // Counted first, because messages that fail again would keep this going for ever.
            long wanted = Math.min(count, found.poisoned());
            long moved = 0;
            while (moved < wanted) {
                QueueApi.Oldest oldest =
                        new QueueApi.Oldest(account.name(), found.queue(), (int) Math.min(wanted - moved, QueueApi.MAX_MESSAGES));
                int batch = admin.call(account.at(QueueApi.REQUEUE), oldest).requeued();
                if (batch == 0) {
                    break;
                }
                moved += batch;
            }
            if (json) {
                printJson(Map.of("requeued", moved));
            } else {
                console().print("Put " + moved + " of " + found.poisoned() + " poison messages back into " + found.queue() + ".");
            }
            if (moved < wanted) {
                throw new CliException("the others are hidden or gone; try again in 30 s");
            }
            return 0;
        }
    }
}
