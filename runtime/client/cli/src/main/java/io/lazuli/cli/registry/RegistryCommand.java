package io.lazuli.cli.registry;

import io.lazuli.api.image.RegistryApi;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.Reply;
import io.lazuli.cli.command.Destroys;
import io.lazuli.cli.command.ServiceCall;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Table;
import io.lazuli.net.certificate.Pem;
import io.lazuli.packing.image.ImageException;
import io.lazuli.packing.image.ImageReference;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The owner's list of registries. */
@Command(name = "registry", description = "Lists the registries and mirrors from which all projects may pull images.",
        subcommands = {RegistryCommand.Add.class, RegistryCommand.Show.class, RegistryCommand.Remove.class})
public final class RegistryCommand {

    /** Each command prints the list as it is afterwards. */
    abstract static class ListCall extends ServiceCall {

        ListCall() {
            super("registries");
        }

        final void show(Reply<RegistryApi.Registries> reply) {
            print(reply, json, RegistryCommand::text);
        }
    }

    @Command(name = "add", description = {
        "Lets the pulls of all projects reach a registry, whatever their network rules. It replaces an earlier entry.",
        "A public registry needs no entry."})
    static final class Add extends ListCall {
        @Parameters(paramLabel = "HOST[:PORT]", description = "The registry, or its token server or storage host.")
        private String address;
        @Option(names = "--http", description = "It speaks plain HTTP. Credentials then travel unencrypted.")
        private boolean http;
        @Option(names = "--ca-file", paramLabel = "FILE", description = "Trust only the certificates in this file for it.")
        private Path ca;
        @Option(names = "--mirror-of", paramLabel = "REGISTRY[=PATH]",
                description = "Ask it in place of that registry, such as docker.io, perhaps below a path. May be repeated.")
        private List<String> mirrorOf = new ArrayList<>();

        @Override
        protected void run() {
            RegistryApi.Add request =
                    new RegistryApi.Add(checked(address), new RegistryApi.Options(http, certificates(), mirrorOf));
            show(adminOfCloud().patient().ask(RegistryApi.ADD, request));
        }

        private String certificates() {
            try {
                return ca == null ? "" : Pem.of(Pem.certificatesOf(ca));
            } catch (IOException e) {
                throw new CliException("--ca-file: " + e.getMessage());
            }
        }
    }

    @Command(name = "list", description = "Shows the listed registries, in the order in which mirrors are asked.")
    static final class Show extends ListCall {
        @Override
        protected void run() {
            show(adminOfCloud().ask(RegistryApi.LIST));
        }
    }

    @Destroys
    @Command(name = "remove", description = "Takes a registry off the list. Images that came from it stay.")
    static final class Remove extends ListCall {
        @Parameters(paramLabel = "HOST[:PORT]", description = "The registry.")
        private String address;

        @Override
        protected void run() {
            String listed = checked(address);
            AdminClient admin = adminOfCloud().patient();
            if (admin.ask(RegistryApi.LIST).value().registries().stream().noneMatch(entry -> entry.address().equals(listed))) {
                throw new CliException(listed + " is not listed; see 'lazuli registry list'");
            }
            show(admin.ask(RegistryApi.REMOVE, new RegistryApi.Remove(listed)));
        }
    }

    private static String checked(String address) {
        try {
            return ImageReference.registryOf(address);
        } catch (ImageException e) {
            throw new CliException(e.getMessage());
        }
    }

    private static String text(RegistryApi.Registries list) {
        Table table = new Table("REGISTRY", "PROTOCOL", "CA", "MIRROR OF");
        for (RegistryApi.Registry entry : list.registries()) {
            RegistryApi.Options options = entry.options();
            table.row(entry.address(), options.http() ? "http" : "https", options.ca().isEmpty() ? "-" : "private",
                    options.mirrorOf().isEmpty() ? "-" : String.join(", ", options.mirrorOf()));
        }
        return list.registries().isEmpty() ? "No registry is listed." : table.toString();
    }
}
