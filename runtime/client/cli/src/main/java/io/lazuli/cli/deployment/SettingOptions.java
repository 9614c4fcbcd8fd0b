package io.lazuli.cli.deployment;

import io.lazuli.api.Name;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Console;
import io.lazuli.kernel.config.Secrets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Option;

/** The options that take settings from files and from secrets. */
final class SettingOptions {

    @Option(names = "--secret", paramLabel = "[ROLE.]KEY=NAME",
            description = "A setting whose value is that secret of the project; may be repeated.")
    private List<String> secrets = List.of();

    @Option(names = "--env-file", paramLabel = "[ROLE=]FILE",
            description = "Settings from a .env file, for one role or for all; may be repeated.")
    private List<String> files = List.of();

    boolean isEmpty() {
        return secrets.isEmpty() && files.isEmpty();
    }

    /** Removes and returns the files that name no role. With a compose file they give its variables, and no settings. */
    List<Path> takeEnvFiles() {
        List<Path> taken = files.stream().filter(given -> !namesRole(given)).map(Path::of).toList();
        files = files.stream().filter(SettingOptions::namesRole).toList();
        return taken;
    }

    private static boolean namesRole(String given) {
        String[] parts = given.split("=", 2);
        return parts.length == 2 && parts[0].matches(Name.ROLE.pattern()) && !Files.exists(Path.of(given));
    }

    /** Comes before other settings are added, so that those override the files. */
    void addTo(Overrides all, Console console) {
        for (String given : files) {
            String[] parts = given.split("=", 2);
            boolean ofRole = namesRole(given);
            Path file = Path.of(ofRole ? parts[1] : given);
            Map<String, String> values = EnvFile.read(file);
            String role = ofRole ? parts[0] : Overrides.ALL_ROLES;
            values.forEach((key, value) -> all.settings().add(role + "." + key + "=" + value));
            List<String> suspects = values.keySet().stream()
                    .filter(key -> Secrets.isInClear(key, values.get(key)))
                    .filter(key -> secrets.stream().map(OverrideOptions::withRole)
                            .noneMatch(secret -> secret.startsWith(role + "." + key + "="))).toList();
            if (!suspects.isEmpty()) {
                console.note("lazuli: warning: settings are stored in clear, also " + String.join(", ", suspects) + " of " + file
                        + "; keep secrets with 'lazuli secret set NAME' and --secret KEY=NAME");
            }
        }
        for (String secret : secrets) {
            if (secret.indexOf('=') < 1) {
                throw new CliException("write --secret [ROLE.]KEY=NAME, where NAME is one that 'lazuli secret list' shows");
            }
            all.secrets().add(OverrideOptions.withRole(secret));
        }
    }
}
