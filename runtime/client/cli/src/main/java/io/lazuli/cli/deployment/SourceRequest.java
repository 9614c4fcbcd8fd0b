package io.lazuli.cli.deployment;

import io.lazuli.cli.command.CloudCommand;
import io.lazuli.cli.deployment.ImageApplication.DefaultName;
import io.lazuli.cli.terminal.Console;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** What a command says about its {@link DeploySource}. @param name null unless the command gives one */
record SourceRequest(CloudCommand command, ImageFlags.Arguments given, String name, ImageFlags imageFlags, BuildFlags buildFlags,
        OverrideOptions overrides, Map<String, String> environment) {

    String label() {
        return Objects.requireNonNullElse(given.source(), imageFlags.image);
    }

    Console console() {
        return command.console();
    }

    Optional<DefaultName> givenName() {
        return Optional.ofNullable(name).map(given -> new DefaultName(given, false));
    }
}
