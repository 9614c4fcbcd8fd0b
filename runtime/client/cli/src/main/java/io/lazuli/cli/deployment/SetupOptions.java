package io.lazuli.cli.deployment;

import io.lazuli.cli.terminal.CliException;
import java.util.Locale;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options about a package's {@link SetupConf}. */
final class SetupOptions {

    /** A local user, or one of an outside provider. */
    private static final String USER = "(?i)[a-z0-9][a-z0-9._@+-]{0,127}(:.+)?";

    @Option(names = "--setup", description = "Give it the rights and the owners that its setup.conf asks for, and create its "
            + "project. A sample gets that at its first deploy anyway.")
    private boolean setup;

    @Option(names = "--no-setup", description = "Leave the setup of a sample to an owner of the cloud.")
    private boolean noSetup;

    @Option(names = "--owner", paramLabel = "USER",
            description = "The first owner, who is invited if there is no such user (default: a new user PROJECT-owner).")
    private String owner;

    boolean consents() {
        return setup;
    }

    boolean declines() {
        return noSetup;
    }

    /** In the letter case in which the cloud keeps it. */
    Optional<String> owner() {
        return Optional.ofNullable(owner).map(given -> given.replaceFirst("^user/", ""))
                .map(name -> name.contains(":") ? name : name.toLowerCase(Locale.ROOT));
    }

    /** @throws CliException if the options do not fit each other or the package */
    void check(Optional<SetupConf> asked, String label) {
        if (setup && noSetup) {
            throw new CliException("give either --setup or --no-setup");
        }
        if (setup && asked.isEmpty()) {
            throw new CliException(label + " has no " + SetupConf.PATH + ", so leave out --setup");
        }
        if (owner != null && asked.filter(SetupConf::ownersGroup).isEmpty()) {
            throw new CliException(label + " asks for no group of owners, so leave out --owner");
        }
        if (owner().filter(name -> !name.matches(USER)).isPresent()) {
            throw new CliException("--owner takes the name of a user, of a-z 0-9 . _ @ + -, unlike '" + owner + "'");
        }
    }
}
