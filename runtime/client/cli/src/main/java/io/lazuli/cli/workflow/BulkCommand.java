package io.lazuli.cli.workflow;

import io.lazuli.api.workflow.BulkApi;
import io.lazuli.cli.command.Destroys;
import java.nio.charset.StandardCharsets;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "bulk", synopsisSubcommandLabel = "COMMAND", mixinStandardHelpOptions = true,
        description = "Signals, terminates or rewinds a selection of workflows, after its count was confirmed.",
        subcommands = {BulkCommand.Signal.class, BulkCommand.Terminate.class, BulkCommand.Rewind.class})
final class BulkCommand {

    @Command(name = "signal", description = "Sends a signal to the open workflows of a selection.")
    static final class Signal extends BulkCall {

        @Parameters(index = "0", paramLabel = "SIGNAL", description = "The signal's name.")
        private String name;

        @Parameters(index = "1", arity = "0..1", paramLabel = "JSON", description = Payload.DESCRIPTION)
        private String input;

        @Mixin
        private Payload payload;

        @Override
        void run() {
            String text = new String(payload.bytes(input), StandardCharsets.UTF_8);
            act("signal", " with '" + name + "'", (statuses, batch) -> cloud().call(BulkApi.SIGNAL,
                    new BulkApi.SignalAll(account(), hub(), statuses, new BulkApi.SignalBatch(batch, name, text))));
        }
    }

    @Destroys
    @Command(name = "terminate", description = "Ends the open workflows of a selection and their children, without their code.")
    static final class Terminate extends BulkCall {

        @Option(names = "--reason", paramLabel = "TEXT", description = "Why; the histories keep it.")
        private String reason = "";

        @Option(names = "--keep-children", description = "Let children go on that are not selected themselves.")
        private boolean keepsChildren;

        @Override
        void run() {
            act("terminate", keepsChildren ? "" : ", and all their children", (statuses, batch) -> cloud().call(BulkApi.TERMINATE,
                    new BulkApi.TerminateAll(account(), hub(), statuses, !keepsChildren, new BulkApi.Batch(batch, reason))));
        }
    }

    @Command(name = "rewind", description = "Lets the failed workflows of a selection go on, with their failed children.")
    static final class Rewind extends BulkCall {

        @Option(names = "--reason", paramLabel = "TEXT", description = "Why; the histories keep it.")
        private String reason = "";

        @Override
        void run() {
            act("rewind", "", (statuses, batch) ->
                    cloud().call(BulkApi.REWIND, new BulkApi.RewindAll(account(), hub(), new BulkApi.Batch(batch, reason))));
        }
    }
}
