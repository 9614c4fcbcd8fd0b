package io.lazuli.cli.deployment;

import static io.lazuli.cli.admin.Patience.ifReachable;
import static io.lazuli.cli.admin.Patience.patiently;

import io.lazuli.api.fabric.ConfigApi;
import io.lazuli.api.fabric.Deployment;
import io.lazuli.api.fabric.DeploymentApi;
import io.lazuli.api.fabric.OfDeployment;
import io.lazuli.api.secret.SecretApi;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.Lookup;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Console;
import io.lazuli.kernel.FormatLevel;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** The options that put a password before a deployment. None takes the password itself. */
final class PasswordOptions {

    private static final String SECRET_SUFFIX = ".basic-auth";
    private static final int PASSWORD_BYTES = 12;

    @Option(names = "--basic-auth", description = "Let only visitors in who know a password, also after later deploys. It is "
            + "the secret NAME" + SECRET_SUFFIX + ", which is made and shown if the project lacks it.")
    private boolean generated;

    @Option(names = "--basic-auth-secret", paramLabel = "SECRET", description = "The same with this secret of the project.")
    private String secret;

    @Option(names = "--no-basic-auth", description = "Take the password off.")
    private boolean off;

    private boolean added;

    boolean isEmpty() {
        return !generated && secret == null && !off;
    }

    /** Changes nothing. */
    void check(Supplier<AdminClient> admin) {
        if (Stream.of(generated, secret != null, off).filter(given -> given).count() > 1) {
            throw new CliException("give only one of --basic-auth, --basic-auth-secret and --no-basic-auth");
        }
        if (!isEmpty() && !ifReachable(() -> CloudLevel.hasReached(admin.get(), FormatLevel.RECIPES))) {
            throw CloudLevel.tooLow(FormatLevel.RECIPES, "a password before a site");
        }
    }

    /** For a preview of the change, while the project of a new deployment may not exist yet. */
    void addIfDeployed(Overrides given, AdminClient admin, String deployment, Console told) {
        if (!isEmpty() && find(admin, deployment).isPresent()) {
            addTo(given, admin, deployment, told);
        }
    }

    /** Only the first call has an effect. */
    void addTo(Overrides given, AdminClient admin, String deployment, Console told) {
        if (added || isEmpty()) {
            return;
        }
        added = true;
        if (off) {
            given.unset().add(ConfigApi.BASIC_AUTH);
        } else {
            given.keys().add(ConfigApi.BASIC_AUTH + "=" + (generated ? generate(admin, deployment, told) : secret));
        }
    }

    /** Returns the name of the secret. It shows a new password at once, because the secret outlives a change that fails. */
    private static String generate(AdminClient admin, String deployment, Console told) {
        String name = deployment + SECRET_SUFFIX;
        byte[] random = new byte[PASSWORD_BYTES];
        new SecureRandom().nextBytes(random);
        String password = HexFormat.of().formatHex(random);
        AdminClient inProject =
                find(admin, deployment).map(live -> admin.inProject(Optional.of(live.projectOrDefault()))).orElse(admin);
        SecretApi.Create create = new SecretApi.Create(new SecretApi.Values(Map.of(name, password)));
        boolean created = patiently(() -> inProject.call(SecretApi.CREATE, create)).names().contains(name);
        told.print(created ? "The password is " + password + ", with any user name. It is kept as the secret " + name + "."
                : "The password is the secret " + name + ". 'lazuli secret show " + name + "' prints it.");
        return name;
    }

    private static Optional<Deployment> find(AdminClient admin, String deployment) {
        return Lookup.find(admin, DeploymentApi.SHOW, new OfDeployment(deployment));
    }
}
