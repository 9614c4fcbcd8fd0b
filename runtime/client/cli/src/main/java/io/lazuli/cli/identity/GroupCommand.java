package io.lazuli.cli.identity;

import io.lazuli.api.Endpoint;
import io.lazuli.api.identity.UserApi;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.Reply;
import io.lazuli.cli.command.CloudCommand;
import io.lazuli.cli.command.Destroys;
import io.lazuli.cli.terminal.Console;
import io.lazuli.cli.terminal.Table;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "group", description = "Makes groups, and chooses their members.", subcommands = {
    GroupCommand.Create.class, GroupCommand.ListGroups.class, GroupCommand.Show.class, GroupCommand.AddMembers.class,
    GroupCommand.RemoveMembers.class, GroupCommand.Remove.class})
final class GroupCommand extends CloudCommand {

    @Override
    public Integer call() {
        return options().execute("group", "list");
    }

    private abstract static class OneGroup extends NamedCall {

        OneGroup() {
            super("group");
        }
    }

    @Command(name = "create", description = "Makes a group without members.")
    static final class Create extends OneGroup {

        @Option(names = "--description", paramLabel = "TEXT", description = "What it is for.")
        private String description = "";

        @Override
        protected void run() {
            show(UserApi.CREATE_GROUP, new UserApi.CreateGroup(name(), new UserApi.NewGroup(description)), group ->
                    "Created the group " + group.name() + ". 'lazuli group add " + group.name() + " USER' gives it a member.");
        }
    }

    @Command(name = "list", description = "Lists the local groups.")
    static final class ListGroups extends IdentityCall {

        @Override
        protected void run() {
            show(UserApi.GROUPS, all -> {
                Table table = new Table("GROUP", "MEMBERS", "DESCRIPTION");
                all.groups().forEach(group -> table.row(group.name(), group.memberCount(), orDash(group.description())));
                return all.groups().isEmpty() ? "No groups. 'lazuli group create NAME' makes one." : table.toString();
            });
        }
    }

    @Command(name = "show", description = "Shows a group with its members.")
    static final class Show extends OneGroup {

        @Override
        protected void run() {
            show(UserApi.GROUP, ofName(), found -> {
                Table members = new Table("MEMBER", "NAME", "MAIL", "STATE");
                found.members().forEach(one -> members.row(
                        one.principal(), orDash(one.displayName()), orDash(one.mail()), one.disabled() ? "disabled" : "active"));
                return new Table("Group", Console.plain(found.group().name())).row("Id", found.group().id())
                        .row("Description", orDash(found.group().description()))
                        + "\n\n" + (found.members().isEmpty() ? "It has no members." : members);
            });
        }
    }

    private abstract static class Membership extends OneGroup {

        @Parameters(index = "1..*", arity = "1..*", paramLabel = "MEMBER",
                description = "The name of a user, or a principal such as client/ci or deployment/shop.")
        private List<String> members;

        /** Stops at the first refusal. JSON is the group after the last change. */
        final void change(Endpoint<UserApi.OfMember, UserApi.Group> endpoint, String result) {
            AdminClient admin = adminOfCloud();
            Reply<UserApi.Group> group = null;
            for (String member : members) {
                // The subject of an outside user may have a slash, after the colon.
                String principal = member.matches("(?s)[^:/]+/.*") ? member : "user/" + member;
                group = admin.ask(endpoint, new UserApi.OfMember(name(), principal));
                if (!json) {
                    console().print(Console.plain(principal + " " + result + " " + group.value().name() + "."));
                }
            }
            if (json) {
                printJson(group);
            }
        }
    }

    @Command(name = "add", description = "Puts members into a group.")
    static final class AddMembers extends Membership {

        @Override
        protected void run() {
            change(UserApi.ADD_MEMBER, "is in");
        }
    }

    @Destroys
    @Command(name = "remove", description = "Takes members out of a group. They lose its rights within a minute.")
    static final class RemoveMembers extends Membership {

        @Override
        protected void run() {
            change(UserApi.REMOVE_MEMBER, "is out of");
        }
    }

    @Destroys
    @Command(name = "rm", description = "Deletes a group with its grants. Its members stay.")
    static final class Remove extends OneGroup {

        @Override
        protected void run() {
            show(UserApi.REMOVE_GROUP, ofName(), done -> Console.plain("Removed the group " + name() + "."));
        }
    }
}
