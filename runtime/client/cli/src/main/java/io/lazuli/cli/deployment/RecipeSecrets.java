package io.lazuli.cli.deployment;

import static io.lazuli.cli.admin.Patience.patiently;

import io.lazuli.api.fabric.ConfigApi;
import io.lazuli.api.fabric.Deployment;
import io.lazuli.api.fabric.DeploymentApi;
import io.lazuli.api.fabric.OfDeployment;
import io.lazuli.api.secret.SecretApi;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.AdminException;
import io.lazuli.cli.admin.Lookup;
import io.lazuli.cli.terminal.Console;
import io.lazuli.packing.recipe.GeneratedSecret;
import java.security.SecureRandom;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Makes the keys that a recipe's framework needs. Each is a secret of the project, and is made only once. */
final class RecipeSecrets {

    private RecipeSecrets() {}

    /** Names the secrets in the overrides, unless the command or the live deployment has another value. */
    static void addTo(Overrides given, List<GeneratedSecret> wanted, String deployment, AdminClient admin, Console told) {
        if (wanted.isEmpty()) {
            return;
        }
        Optional<Deployment> live = Lookup.find(admin, DeploymentApi.SHOW, new OfDeployment(deployment));
        List<ConfigApi.Setting> settings = live.isEmpty() ? List.of()
                : patiently(() -> admin.call(ConfigApi.SHOW, new OfDeployment(deployment))).settings();
        AdminClient inProject = live.map(found -> admin.inProject(Optional.of(found.projectOrDefault()))).orElse(admin);
        for (GeneratedSecret secret : missing(wanted, given, settings)) {
            String name = SecretApi.prefixOfRecipe(deployment) + secret.variable();
            if (create(inProject, name, secret)) {
                told.print("Stored a new " + secret.variable() + " as the secret " + name + ". Later deploys keep it.");
            }
            given.secrets().addFirst(Overrides.ALL_ROLES + "." + secret.variable() + "=" + name);
        }
    }

    /** Those for which no role would have a value after the deploy. Pure. */
    static List<GeneratedSecret> missing(List<GeneratedSecret> wanted, Overrides given, List<ConfigApi.Setting> live) {
        Stream<String> ofCommand = Stream.concat(given.settings().stream(), given.secrets().stream())
                .map(assignment -> assignment.split("=", 2)[0].split("\\.", 2)[1]);
        Stream<String> staying = live.stream()
                .filter(setting -> !given.reset() && !given.unset().contains(ComposeSettings.slot(setting)))
                .map(ConfigApi.Setting::key);
        Set<String> present = Stream.concat(ofCommand, staying).collect(Collectors.toSet());
        return wanted.stream()
                .filter(secret -> !present.contains(secret.variable()) && Collections.disjoint(secret.unlessSet(), present))
                .toList();
    }

    /** Returns false if the project has the secret already, which then keeps its value. */
    private static boolean create(AdminClient inProject, String name, GeneratedSecret secret) {
        SecretApi.Values value = new SecretApi.Values(Map.of(name, secret.newValue(new SecureRandom())));
        try {
            return !patiently(() -> inProject.call(SecretApi.CREATE, new SecretApi.Create(value))).names().isEmpty();
        } catch (AdminException e) {
            throw e.withMessage("cannot store the application's " + secret.variable() + ": " + e.getMessage()
                    + "; you can give one with --secret " + secret.variable() + "=NAME or --set");
        }
    }
}
