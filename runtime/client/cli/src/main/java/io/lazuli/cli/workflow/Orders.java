package io.lazuli.cli.workflow;

import io.lazuli.api.Endpoint;
import io.lazuli.api.workflow.Changed;
import io.lazuli.api.workflow.WorkflowApi;
import io.lazuli.cli.admin.Reply;
import io.lazuli.cli.command.Destroys;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands that change one workflow. */
final class Orders {

    private Orders() {}

    /** What all have but the signal. */
    private abstract static class Reasoned extends HubCall {

        @Parameters(paramLabel = "ID", description = "The workflow's id.")
        String id;

        @Option(names = "--reason", paramLabel = "TEXT", description = "Why; the history keeps it.")
        String reason = "";

        final Reply<Changed> send(Endpoint<WorkflowApi.WithReason, Changed> endpoint) {
            refuseEntityId(id, "--help");
            return cloud().ask(endpoint, new WorkflowApi.WithReason(account(), hub(), id, new WorkflowApi.Remark(reason)));
        }

        /** @param otherwise why nothing has changed */
        final void tell(Reply<Changed> reply, String done, String otherwise) {
            tell(reply, answer -> answer.changed() ? done + " " + id + "." : "Nothing was done: " + id + " " + otherwise + ".");
        }
    }

    @Command(name = "signal", description = "Sends a signal to a workflow. It is kept until the workflow waits for it.")
    static final class Signal extends HubCall {

        @Parameters(index = "0", paramLabel = "ID", description = "The workflow's id.")
        private String id;

        @Parameters(index = "1", paramLabel = "SIGNAL", description = "The signal's name.")
        private String name;

        @Parameters(index = "2", arity = "0..1", paramLabel = "JSON", description = Payload.DESCRIPTION)
        private String input;

        @Mixin
        private Payload payload;

        @Override
        void run() {
            refuseEntityId(id, "signal");
            byte[] bytes = payload.bytes(input);
            tell(cloud().ask(WorkflowApi.SIGNAL, new WorkflowApi.SendSignal(account(), hub(), id, name, bytes)),
                    sent -> "Sent " + name + " to " + id + ".");
        }
    }

    @Destroys
    @Command(name = "cancel", description = "Asks the workflow of a role to compensate its steps and end.")
    static final class Cancel extends Reasoned {

        @Override
        void run() {
            tell(send(WorkflowApi.CANCEL), sent -> "Asked " + id + " to cancel.");
        }
    }

    @Destroys
    @Command(name = "terminate", description = "Ends a workflow and its children at once. Its code does not run again.")
    static final class Terminate extends Reasoned {

        @Option(names = "--keep-children", description = "Let its children go on.")
        private boolean keepsChildren;

        @Override
        void run() {
            refuseEntityId(id, "delete");
            tell(cloud().ask(WorkflowApi.TERMINATE,
                    new WorkflowApi.Terminate(account(), hub(), id, !keepsChildren, new WorkflowApi.Remark(reason))),
                    "Terminated", "has finished");
        }
    }

    @Destroys
    @Command(name = "suspend", description = "Stops a workflow until it is resumed. Steps that are scheduled still run.")
    static final class Suspend extends Reasoned {

        @Override
        void run() {
            tell(send(WorkflowApi.SUSPEND), "Suspended", "is suspended or has finished");
        }
    }

    @Command(name = "resume", description = "Lets a suspended workflow go on, or offers a held one to all workers again.")
    static final class Resume extends Reasoned {

        @Override
        void run() {
            tell(send(WorkflowApi.RESUME), "Resumed", "is neither suspended nor held");
        }
    }

    @Command(name = "rewind",
            description = "Lets a failed workflow go on, with its failed children. No step that has succeeded runs again.")
    static final class Rewind extends Reasoned {

        @Override
        void run() {
            tell(send(WorkflowApi.REWIND), done -> "Rewound " + id + ".");
        }
    }

    @Destroys
    @Command(name = "restart", description = {
        "Starts a workflow anew with its last input, and prints its id. All its steps run again.",
        "Under the same id it must have finished, and its history is deleted."})
    static final class Restart extends HubCall {

        @Parameters(paramLabel = "ID", description = "The workflow's id.")
        private String id;

        @Option(names = "--new-id", description = "Give it a random id, and leave the workflow as it is.")
        private boolean newId;

        @Override
        void run() {
            refuseEntityId(id, "--help");
            tell(cloud().ask(WorkflowApi.RESTART, new WorkflowApi.Restart(account(), hub(), id, newId)),
                    WorkflowApi.WorkflowId::id);
        }
    }
}
