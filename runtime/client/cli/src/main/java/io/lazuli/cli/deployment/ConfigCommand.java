package io.lazuli.cli.deployment;

import io.lazuli.api.fabric.ConfigApi;
import io.lazuli.api.fabric.OfDeployment;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.Lookup;
import io.lazuli.cli.build.BuildText;
import io.lazuli.cli.command.CloudCommand;
import io.lazuli.cli.terminal.Table;
import io.lazuli.kernel.config.Redactor;
import io.lazuli.kernel.config.Sizes;
import java.util.List;
import java.util.Objects;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code lazuli config}. */
@Command(name = "config", description = "Lists the settings that apply to the roles of a deployment, and where they come from.")
public final class ConfigCommand extends CloudCommand {

    @Parameters(index = "0", paramLabel = "NAME", description = "The deployment.")
    private String name;

    @Option(names = "--reveal", description = "Also show plain settings that look like secrets. The audit log records that.")
    private boolean reveal;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Override
    public Integer call() {
        print(Lookup.requireSupport("cannot list settings",
                () -> admin().ask(reveal ? ConfigApi.REVEAL : ConfigApi.SHOW, new OfDeployment(name))), json, this::text);
        return 0;
    }

    /** Those of the live version. A cloud of an earlier release has none. */
    static List<ConfigApi.SecretUse> secretsOf(AdminClient admin, String name) {
        return Lookup.ifSupported(() -> admin.call(ConfigApi.SHOW, new OfDeployment(name)).settings()).orElse(List.of())
                .stream().map(ConfigApi.Setting::secret).filter(Objects::nonNull).distinct().toList();
    }

    private String text(ConfigApi.Config config) {
        Table table = new Table("ROLE", "KEY", "FROM", "VALUE");
        config.settings().forEach(setting -> table.row(setting.role(), setting.key(), setting.source(), value(setting)));
        String settings = config.settings().isEmpty() ? name + " has no settings." : table.toString();
        if (config.basicAuth() != null) {
            settings += "\n\nVisitors need the password in " + value(config.basicAuth()) + ".";
        }
        if (config.images() != null) {
            Table images = new Table("ROLE", "IMAGE", "DIGEST");
            config.images().forEach((role, image) -> images.row(role, image.reference(), image.digest()));
            settings += "\n\n" + images;
        }
        if (config.volumes() != null) {
            Table volumes = new Table("ROLE", "VOLUME", "PATH", "SIZE");
            config.volumes().forEach((role, own) ->
                    own.forEach(volume -> volumes.row(role, volume.name() + (volume.shared() == null ? "" : " (shared)"),
                            volume.path() + (volume.readOnly() == null ? "" : " (read-only)"),
                            Sizes.format(volume.sizeBytes()))));
            settings += "\n\n" + volumes;
        }
        if (config.build() != null) {
            settings += "\n\n" + BuildText.config(config.build());
        }
        if (config.keys() == null) {
            return settings;
        }
        Table keys = new Table("ROLE", "KEY SET BY HAND", "VALUE");
        config.keys().forEach((role, own) -> own.forEach((key, value) -> keys.row(role, key, value)));
        return settings + "\n\n" + keys;
    }

    private static String value(ConfigApi.Setting setting) {
        ConfigApi.SecretUse secret = setting.secret();
        if (secret == null) {
            return setting.masked() ? Redactor.HIDDEN : setting.value().replace("\n", "\\n");
        }
        return value(secret);
    }

    private static String value(ConfigApi.SecretUse secret) {
        String remark = secret.newest() == 0 ? "; it has no value" : "; the newest is " + secret.newest();
        return "[secret " + secret.name() + ", version " + secret.version() + (secret.newest() == secret.version() ? "" : remark)
                + "]";
    }
}
