package io.lazuli.cli.settings;

import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.api.ApiJson;
import io.lazuli.api.fleet.SettingsApi;
import io.lazuli.api.fleet.SettingsApi.ChangeSettings;
import io.lazuli.api.fleet.SettingsApi.CloudSetting;
import io.lazuli.api.fleet.SettingsApi.CloudSettings;
import io.lazuli.api.fleet.SettingsApi.SettingsChange;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.Lookup;
import io.lazuli.cli.command.CloudCommand;
import io.lazuli.cli.secret.SecretInput;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Console;
import io.lazuli.cli.terminal.Table;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code lazuli cloud}. */
@Command(name = "cloud", description = "Keeps the settings that all nodes share.",
        subcommands = {SettingsCommand.ListAll.class, SettingsCommand.SetKeys.class, SettingsCommand.UnsetKeys.class})
public final class SettingsCommand extends CloudCommand {

    @Override
    public Integer call() {
        return options().execute("cloud", "list");
    }

    /** Sends one request, and tells what follows for the nodes. */
    private abstract static class Reporting extends CloudCommand {

        @Option(names = "--json", description = "Print JSON.")
        private boolean json;

        abstract CloudSettings send(AdminClient admin);

        String headline(CloudSettings kept) {
            return "The cloud keeps revision " + kept.revision() + " of its settings.";
        }

        @Override
        public final Integer call() {
            AdminClient admin = adminOfCloud();
            CloudSettings kept = Lookup.requireSupport("keeps no settings", () -> send(admin));
            if (json) {
                printJson(ApiJson.read(ApiJson.write(SettingsSurvey.ask(admin, kept)), JsonNode.class));
            } else {
                console().print(headline(kept));
                SettingsSurvey.ask(admin, kept).sentences().forEach(line -> console().print(Console.plain(line)));
            }
            return 0;
        }
    }

    @Command(name = "list", description = "Shows the cloud's settings, and the nodes that run with others.")
    static final class ListAll extends Reporting {

        @Option(names = "--all", description = "Also show the keys that are not set.")
        private boolean all;

        @Override
        CloudSettings send(AdminClient admin) {
            return admin.call(SettingsApi.LIST);
        }

        @Override
        String headline(CloudSettings kept) {
            List<CloudSetting> shown = kept.settings().stream().filter(setting -> all || setting.value() != null).toList();
            Table table = new Table("KEY", "VALUE", "");
            shown.forEach(setting -> table.row(
                    setting.key(), Objects.toString(setting.value(), "-"), setting.whyFixed() == null ? "" : "fixed"));
            return shown.isEmpty() ? "The cloud keeps no settings; --all shows the keys." : table.toString();
        }
    }

    @Command(name = "set", description = "Checks and keeps settings for all nodes, and names the nodes to restart.")
    static final class SetKeys extends Reporting {

        @Parameters(paramLabel = "KEY=VALUE", arity = "1..*",
                description = "Such as cloud.domain=apps.example.org. The value - is read from standard input.")
        private List<String> assignments;

        @Override
        CloudSettings send(AdminClient admin) {
            Map<String, String> values = new LinkedHashMap<>();
            for (String assignment : assignments) {
                String[] parts = assignment.split("=", 2);
                if (parts.length != 2 || values.put(parts[0].strip().replaceFirst("^lazuli\\.", ""), parts[1]) != null) {
                    throw new CliException("give each setting once, as KEY=VALUE");
                }
            }
            if (Collections.frequency(values.values(), "-") > 1) {
                throw new CliException("only one value can come from standard input");
            }
            values.replaceAll((key, value) -> value.equals("-") ? SecretInput.line("The value of " + key) : value);
            return admin.call(SettingsApi.CHANGE, new ChangeSettings(new SettingsChange(values, List.of())));
        }
    }

    @Command(name = "unset", description = "Lets settings have their defaults again, and names the nodes to restart.")
    static final class UnsetKeys extends Reporting {

        @Parameters(paramLabel = "KEY", arity = "1..*", description = "Such as cloud.domain.")
        private List<String> keys;

        @Override
        CloudSettings send(AdminClient admin) {
            return admin.call(SettingsApi.CHANGE, new ChangeSettings(new SettingsChange(Map.of(), keys)));
        }
    }
}
