package io.lazuli.cli.queue;

import static io.lazuli.api.storage.QueueApi.MAX_MESSAGES;
import static io.lazuli.api.storage.QueueApi.MAX_MESSAGE_BYTES;

import io.lazuli.api.storage.QueueApi;
import io.lazuli.cli.admin.Reply;
import io.lazuli.cli.command.CloudCommand;
import io.lazuli.cli.command.Destroys;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.InputText;
import io.lazuli.cli.terminal.NumberOptions;
import io.lazuli.cli.terminal.Table;
import io.lazuli.kernel.config.TextEncoding;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "queue", synopsisSubcommandLabel = "COMMAND", mixinStandardHelpOptions = true,
        description = "Manages queues and their messages.",
        subcommands = {
            QueueCommand.ListQueues.class, QueueCommand.Create.class, QueueCommand.Delete.class, QueueCommand.Put.class,
            QueueCommand.Get.class, QueueCommand.Peek.class, PoisonCommands.Show.class, PoisonCommands.Requeue.class
        })
public final class QueueCommand {

    @Command(name = "list", description = "Lists queues with the approximate number of their messages.")
    static final class ListQueues extends CloudCommand {

        @Mixin
        private QueueAccount account;

        @Option(names = "--json", description = "Print JSON.")
        private boolean json;

        @Override
        public Integer call() {
            List<Reply<QueueApi.Queue>> queues = account.queues(account.in(admin()));
            if (json) {
                printJson(Map.of("queues", queues));
                return 0;
            }
            Table table = new Table("QUEUE", "MESSAGES");
            Reply.values(queues).forEach(queue -> table.row(queue.name(), queue.approximateMessageCount()));
            console().print(table.toString());
            return 0;
        }
    }

    @Command(name = "create", description = "Creates a queue, unless it exists.")
    static final class Create extends CloudCommand {

        @Mixin
        private QueueAccount account;

        @Parameters(paramLabel = "QUEUE", description = "The queue's name.")
        private String queue;

        @Override
        public Integer call() {
            account.in(admin()).call(account.at(QueueApi.CREATE), new QueueApi.OfQueue(account.name(), queue));
            return 0;
        }
    }

    @Destroys
    @Command(name = "delete", description = "Deletes a queue and every message in it.")
    static final class Delete extends CloudCommand {

        @Mixin
        private QueueAccount account;

        @Parameters(paramLabel = "QUEUE", description = "The queue's name.")
        private String queue;

        @Override
        public Integer call() {
            account.in(admin()).call(account.at(QueueApi.DELETE), new QueueApi.OfQueue(account.name(), queue));
            return 0;
        }
    }

    @Command(name = "put", description = "Puts a message into a queue.")
    static final class Put extends CloudCommand {

        @Mixin
        private QueueAccount account;

        @Parameters(index = "0", paramLabel = "QUEUE", description = "The queue's name.")
        private String queue;

        @Parameters(index = "1", paramLabel = "TEXT", description = "The message, or - to read it from standard input.")
        private String text;

        @Option(names = "--json", description = "Print JSON.")
        private boolean json;

        @Override
        public Integer call() {
            Reply<QueueApi.MessageId> answer = account.ask(account.in(admin()), queue, QueueApi.PUT,
                    new QueueApi.Put(account.name(), queue, new QueueApi.NewMessage(text.equals("-") ? standardInput() : text)));
            if (json) {
                printJson(answer);
            }
            return 0;
        }

        private static String standardInput() {
            try (InputStream input = System.in) {
                byte[] bytes = input.readNBytes(MAX_MESSAGE_BYTES + 1);
                if (bytes.length > MAX_MESSAGE_BYTES) {
                    throw new CliException("the message is too large: at most " + MAX_MESSAGE_BYTES + " bytes are allowed");
                }
                TextEncoding.wide(bytes).ifPresent(encoding -> {
                    throw new CliException("standard input is in " + encoding + "; convert it to UTF-8, or encode it as Base64");
                });
                return InputText.decode(bytes, StandardCharsets.UTF_8).orElseThrow(() ->
                        new CliException("standard input is not valid UTF-8; convert it, or encode it as Base64"));
            } catch (IOException e) {
                throw new CliException("cannot read standard input: " + e.getMessage());
            }
        }
    }

    @Command(name = "get", description = {
        "Receives messages and hides them from others for a while.",
        "Messages that are not deleted in that time can be received again."})
    static final class Get extends CloudCommand {

        @Mixin
        private QueueAccount account;

        @Parameters(paramLabel = "QUEUE", description = "The queue's name.")
        private String queue;

        @Option(names = {"-n", "--count"}, paramLabel = "N", defaultValue = "1",
                description = "Number of messages, 1 to " + MAX_MESSAGES + " (default: ${DEFAULT-VALUE}).")
        private int count;

        @Option(names = "--visibility-timeout", paramLabel = "SECONDS", defaultValue = "30",
                converter = NumberOptions.Seconds.class,
                description = "How long the messages are hidden (default: ${DEFAULT-VALUE}).")
        private int visibilityTimeoutSeconds;

        @Destroys
        @Option(names = "--delete", description = "Delete the received messages.")
        private boolean delete;

        @Option(names = "--json", description = "Print JSON.")
        private boolean json;

        @Override
        public Integer call() {
            QueueApi.Receive request =
                    new QueueApi.Receive(account.name(), queue, count, (long) visibilityTimeoutSeconds, delete);
            printMessages(this, account.ask(account.in(admin()), queue, QueueApi.RECEIVE, request), json);
            return 0;
        }
    }

    @Command(name = "peek", description = "Shows the first visible messages without receiving them.")
    static final class Peek extends CloudCommand {

        @Mixin
        private QueueAccount account;

        @Parameters(paramLabel = "QUEUE", description = "The queue's name.")
        private String queue;

        @Option(names = {"-n", "--count"}, paramLabel = "N", defaultValue = "1",
                description = "Number of messages, 1 to " + MAX_MESSAGES + " (default: ${DEFAULT-VALUE}).")
        private int count;

        @Option(names = "--json", description = "Print JSON.")
        private boolean json;

        @Override
        public Integer call() {
            printMessages(this, account.peek(account.in(admin()), queue, count), json);
            return 0;
        }
    }

    private static void printMessages(CloudCommand command, Reply<QueueApi.Messages> answer, boolean json) {
        if (json) {
            command.printJson(answer);
        } else if (answer.value().messages().isEmpty()) {
            command.console().note("The queue has no visible messages.");
        } else {
            answer.value().messages().forEach(message -> command.console().print(message.text()));
        }
    }
}
