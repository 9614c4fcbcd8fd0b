package io.lazuli.cli.toolchain;

import io.lazuli.api.build.ToolchainApi;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.command.Destroys;
import io.lazuli.cli.command.ServiceCall;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Table;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** The owner's toolchain images, and the toolchains of the nodes. */
@Command(name = "toolchain", description = "Lists the languages that builds can use, and adds images for more.",
        subcommands = {ToolchainCommand.Add.class, ToolchainCommand.Show.class, ToolchainCommand.Remove.class,
            OfficialCommand.class})
public final class ToolchainCommand {

    private static final String SUBJECT = "toolchains";

    abstract static class EntryCall extends ServiceCall {
        @Parameters(index = "0", paramLabel = "LANGUAGE", description = "node, python, java, dotnet, ruby, go, php or rust.")
        String language;
        @Parameters(index = "1", paramLabel = "VERSION", description = "Its first numbers, such as 22 or 3.12.")
        String version;

        EntryCall() {
            super(SUBJECT);
        }
    }

    @Command(name = "add", description = {
        "Names the image in which all projects build and run a version of a language. It replaces an earlier entry.",
        "It goes before the nodes' own tools. Deployments change only at their next build."})
    static final class Add extends EntryCall {
        @Parameters(index = "2", paramLabel = "IMAGE", description = "In a registry, such as node:22.")
        private String image;

        @Override
        protected void run() {
            ToolchainApi.Add request = new ToolchainApi.Add(language, version, new ToolchainApi.Reference(image));
            print(adminOfCloud().patient().ask(ToolchainApi.ADD, request), json,
                    any -> "Listed " + image + " for " + language + " " + version + ". Each build pulls and checks it.");
        }
    }

    @Command(name = "list", description = "Shows the versions of the listed images, and those that the nodes have.")
    static final class Show extends ServiceCall {

        Show() {
            super(SUBJECT);
        }

        @Override
        protected void run() {
            print(adminOfCloud().ask(ToolchainApi.LIST), json, Show::text);
        }

        private static String text(ToolchainApi.Toolchains all) {
            Table table = new Table("LANGUAGE", "VERSION", "IMAGE", "NODE");
            all.images().forEach(entry -> table.row(entry.language(), entry.version(), entry.image(), "-"));
            all.nodes().forEach(own -> own.versions().forEach(version -> table.row(own.language(), version, "-", own.node())));
            String known = all.images().isEmpty() && all.nodes().isEmpty()
                    ? "No image is listed, and no node has reported a toolchain." : table.toString();
            return all.official() ? known + "\n\n" + OfficialCommand.ALLOWED : known;
        }
    }

    @Destroys
    @Command(name = "remove", description = "Takes an image off the list. What was built in it goes on running.")
    static final class Remove extends EntryCall {
        @Override
        protected void run() {
            AdminClient admin = adminOfCloud().patient();
            String entry = language + " " + version;
            if (admin.call(ToolchainApi.LIST).images().stream()
                    .noneMatch(one -> one.language().equals(language) && one.version().equals(version))) {
                throw new CliException("no image is listed for " + entry + "; see 'lazuli toolchain list'");
            }
            print(admin.ask(ToolchainApi.REMOVE, new ToolchainApi.Remove(language, version)), json,
                    any -> "Removed the image for " + entry + ".");
        }
    }
}
