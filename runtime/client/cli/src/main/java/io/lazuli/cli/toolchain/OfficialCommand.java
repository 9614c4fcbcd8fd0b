package io.lazuli.cli.toolchain;

import io.lazuli.api.build.ToolchainApi;
import io.lazuli.api.image.RegistryApi;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.command.Destroys;
import io.lazuli.cli.command.ServiceCall;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.packing.image.ImageException;
import io.lazuli.packing.image.ImageReference;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Allows and forbids the official images of the languages as toolchains. */
@Command(name = "official", description = "Allows the official images of the languages, such as node:24, as toolchains.",
        subcommands = {OfficialCommand.Allow.class, OfficialCommand.Forbid.class})
final class OfficialCommand {

    static final String ALLOWED = "Official images build what no listed image and no node can.";

    private static final String SUBJECT = "official images";
    private static final String DOCKER_HUB = "docker.io";

    @Command(name = "on", description = {
        "Lets all projects build and run in the official image of the version that a source asks for.",
        "Listed images and the nodes' own tools go first."})
    static final class Allow extends ServiceCall {
        @Option(names = "--mirror", paramLabel = "HOST[:PORT][/PATH]",
                description = "Also list this registry as a mirror of docker.io, for all pulls.")
        private String mirror;
        @Option(names = "--http", description = "The mirror speaks plain HTTP.")
        private boolean http;

        Allow() {
            super(SUBJECT);
        }

        @Override
        protected void run() {
            if (http && mirror == null) {
                throw new CliException("--http needs --mirror");
            }
            AdminClient admin = adminOfCloud().patient();
            // The mirror comes first, so that no build asks Docker Hub meanwhile.
            if (mirror != null) {
                listMirror(admin);
            }
            print(admin.ask(ToolchainApi.ALLOW_OFFICIAL), json, any -> ALLOWED
                    + (mirror == null ? "" : "\n" + mirror + " is a mirror of " + DOCKER_HUB + "; see 'lazuli registry list'."));
        }

        /** An entry of that registry keeps its CA, its protocol and what else it mirrors. */
        private void listMirror(AdminClient admin) {
            String[] parts = mirror.replaceFirst("/+$", "").split("/", 2);
            String address = addressOf(parts[0]);
            RegistryApi.Options old = admin.call(RegistryApi.LIST).registries().stream()
                    .filter(entry -> entry.address().equals(address)).map(RegistryApi.Registry::options).findAny()
                    .orElseGet(() -> new RegistryApi.Options(false, "", List.of()));
            Stream<String> others = old.mirrorOf().stream().filter(one -> !one.split("=", 2)[0].equals(DOCKER_HUB));
            List<String> mirrorOf =
                    Stream.concat(others, Stream.of(DOCKER_HUB + (parts.length == 2 ? "=" + parts[1] : ""))).toList();
            admin.ask(RegistryApi.ADD,
                    new RegistryApi.Add(address, new RegistryApi.Options(http || old.http(), old.ca(), mirrorOf)));
        }

        private String addressOf(String host) {
            if (mirror.contains("://")) {
                throw new CliException("--mirror takes HOST[:PORT][/PATH] without a scheme; for plain HTTP add --http");
            }
            try {
                return ImageReference.registryOf(host);
            } catch (ImageException e) {
                throw new CliException("--mirror: " + e.getMessage());
            }
        }
    }

    @Destroys
    @Command(name = "off", description = "Forbids them again. What was built in them goes on running, and a mirror stays listed.")
    static final class Forbid extends ServiceCall {

        Forbid() {
            super(SUBJECT);
        }

        @Override
        protected void run() {
            print(adminOfCloud().patient().ask(ToolchainApi.FORBID_OFFICIAL), json,
                    any -> "Builds use no official images, unless they are listed.");
        }
    }
}
