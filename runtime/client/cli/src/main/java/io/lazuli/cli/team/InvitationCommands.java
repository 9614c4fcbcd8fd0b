package io.lazuli.cli.team;

import static io.lazuli.cli.terminal.Table.orDash;

import io.lazuli.api.identity.InvitationApi;
import io.lazuli.api.project.ProjectApi;
import io.lazuli.cli.admin.Reply;
import io.lazuli.cli.command.Destroys;
import io.lazuli.cli.command.ServiceCall;
import io.lazuli.cli.context.Contexts;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Console;
import io.lazuli.cli.terminal.Table;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The subcommands of {@code project} that invite people into it. */
final class InvitationCommands {

    private InvitationCommands() {}

    private abstract static class InProject extends ServiceCall {

        @Parameters(index = "0", paramLabel = "PROJECT", description = "The project.")
        private String project;

        InProject() {
            super("invitations into projects");
        }

        final String projectName() {
            return Contexts.checkedProject(project);
        }
    }

    @Command(name = "invite", description = {
        "Invites somebody to the web applications of a project.",
        "The cloud mails the link. If it has no mail server, the link is printed."})
    static final class Invite extends InProject {

        @Parameters(index = "1", paramLabel = "ADDRESS", description = "The person's mail address.")
        private String mail;

        @Option(names = "--name", paramLabel = "TEXT", description = "The name that a new account is offered.")
        private String displayName = "";

        @Option(names = "--landing", paramLabel = "URL", description = "The page to which the invitation leads.")
        private String landing = "";

        @Override
        protected void run() {
            Reply<InvitationApi.SentInvitation> sent = adminOfCloud().patient().ask(InvitationApi.INVITE,
                    new InvitationApi.Invite(projectName(), new InvitationApi.Invitee(mail, displayName, landing)));
            print(sent, json, answer -> Console.plain(
                    answer.link() == null ? "Sent an invitation to " + answer.invitation().mail() + "." : answer.link()));
            if (!json) {
                console().note((sent.value().link() == null ? "" : "Pass this link on; it is not shown again. ")
                        + "It works for one person, until " + time(sent.value().invitation().expiresAtMillis()) + ".");
            }
        }
    }

    @Command(name = "people", description = "Lists the open invitations of a project, and who has accepted one.")
    static final class People extends InProject {

        @Override
        protected void run() {
            print(adminOfCloud().ask(InvitationApi.PEOPLE, new ProjectApi.OfProject(projectName())), json, People::text);
        }

        private static String text(InvitationApi.People people) {
            if (people.invitations().isEmpty() && people.admissions().isEmpty()) {
                return "Nobody is invited. " + (people.enabled() ? "'lazuli project invite PROJECT ADDRESS' invites somebody."
                        : "An owner of the cloud turns invitations on with 'lazuli issuer policy --project-invitations'.");
            }
            Table table = new Table("PERSON", "NAME", "STATE", "INVITED BY", "ACCEPTED", "EXPIRES");
            people.admissions().forEach(one -> table.row(one.user(), orDash(one.displayName()), one.guest() ? "guest" : "user",
                    one.invitedBy(), time(one.acceptedAtMillis()), "-"));
            people.invitations().forEach(one -> table.row(one.mail(), orDash(one.displayName()), "invited", one.invitedBy(), "-",
                    time(one.expiresAtMillis())));
            return table.toString();
        }
    }

    @Destroys
    @Command(name = "uninvite",
            description = "Ends a person's invitations and admission. A guest also loses all own grants in the project.")
    static final class Uninvite extends InProject {

        @Parameters(index = "1", paramLabel = "PERSON", description = "The mail address, or the name of the user.")
        private String person;

        @Override
        protected void run() {
            String name = person.replaceFirst("^user/", "");
            if (name.isBlank() || name.startsWith(".")) {
                throw new CliException("name a person as 'lazuli project people' shows it");
            }
            Reply<InvitationApi.Uninvited> done =
                    adminOfCloud().ask(InvitationApi.UNINVITE, new InvitationApi.Uninvite(projectName(), name));
            print(done, json, answer -> Console.plain(name + " is no longer invited to " + projectName() + "."));
            warn(done.value().warnings());
        }
    }
}
