package io.lazuli.cli.help;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Model.OptionSpec;

/** The headings of the commands with many options. Options that no heading names come first, under "Options". */
public final class OptionHeadings {

    /** A heading with its options, and the commands that have it. Both are lists with commas. */
    public record Heading(String commands, String title, String options) {

        public List<String> optionNames() {
            return List.of(options.split(", ", -1));
        }

        public List<String> commandNames() {
            return List.of(commands.split(", ", -1));
        }
    }

    private static final String UPDATES = "deploy, diff, set, dev";
    private static final String WORKFLOWS =
            "workflow start, workflow list, workflow bulk signal, workflow bulk terminate, workflow bulk rewind";

    public static final List<Heading> ALL = List.of(
            new Heading(UPDATES, "Settings and keys", "--set, --secret, --env-file, --unset, --key, --unset-key, --reset"),
            new Heading(UPDATES, "Instances", "--count, --memory, --identity"),
            new Heading(UPDATES, "Databases and volumes", "--create-databases, --database, --volume, --no-volume"),
            new Heading(UPDATES, "Web roles", "--route, --health, --sign-in, --private, --affinity, --sessions, --fallback"),
            new Heading(UPDATES, "Building", "--build, --no-build, --build-command, --build-set, --build-secret, --build-unset,"
                    + " --no-cache, --heroku, --no-heroku"),
            new Heading(UPDATES, "Images and compose files",
                    "--image, --port, --kind, --entrypoint, --user, --workdir, --registry-secret, --web, --profile, --without,"
                            + " --as-volume"),
            new Heading(UPDATES, "The update", "--staged, --pause-after, --min-ready, --health-timeout, --yes, --fail-on-loss"),
            new Heading(UPDATES, "Packages with a setup", "--setup, --no-setup, --owner"),
            new Heading("init, expose", "The ports 80 and 443",
                    "--standard-ports, --acme, --acme-directory, --acme-ca, --virtual-ip, --public-console"),
            new Heading("scale", "The scale rule", "--auto, --min, --max, --messages-per-instance, --queue,"
                    + " --requests-per-instance, --work-per-instance, --cpu-percent, --timetable, --time-zone, --shrink-after"),
            new Heading("restore", "Which backup", "--at, --generation, --cloud, --key-file, --passphrase-file"),
            new Heading("restore", "Only a part", "--account, --queue, --table, --container, --hub, --database, --archive,"
                    + " --reports, --deployment, --secret, --identities, --except"),
            new Heading("project create, project set", "Quotas", "--max-instances, --max-memory, --max-volumes, --max-databases,"
                    + " --max-database-size, --max-images, --max-snapshots"),
            new Heading(WORKFLOWS, "Which hub", "--account, --hub, --deployment"));

    private OptionHeadings() {}

    /** Returns the options by their headings, in the order of the help. */
    public static Map<String, List<OptionSpec>> group(String command, List<OptionSpec> options) {
        List<OptionSpec> rest = new ArrayList<>(options);
        Map<String, List<OptionSpec>> groups = new LinkedHashMap<>(Map.of("Options", rest));
        ALL.stream().filter(heading -> heading.commandNames().contains(command)).forEach(heading -> {
            List<OptionSpec> named = heading.optionNames().stream()
                    .flatMap(name -> options.stream().filter(option -> option.longestName().equals(name))).toList();
            groups.put(heading.title(), named);
            rest.removeAll(named);
        });
        options.stream().filter(option -> option.group() != null && option.group().heading() != null).forEach(option -> {
            groups.computeIfAbsent(option.group().heading().replace(":%n", ""), title -> new ArrayList<>()).add(option);
            rest.remove(option);
        });
        return groups;
    }
}
