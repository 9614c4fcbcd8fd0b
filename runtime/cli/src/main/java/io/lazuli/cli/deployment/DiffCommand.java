package io.lazuli.cli.deployment;

import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.command.CloudCommand;
import io.lazuli.cli.command.Query;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Table;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code lazuli diff}. */
@Command(name = "diff", description = "Shows what an update with a package would change, and what was set by hand and stays.")
public final class DiffCommand extends CloudCommand {

    @Parameters(index = "0", paramLabel = "NAME", description = "The deployment.")
    private String name;

    @Parameters(index = "1", paramLabel = "FILE|SAMPLE", description = "A package, or the name of a sample.")
    private String source;

    @Mixin
    private OverrideOptions overrides;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Override
    public Integer call() {
        Path file = DeployCommand.packageFile(source);
        Query query = overrides.query();
        AdminClient admin = admin();
        admin.get(deploymentPath(name));
        String digest = PackageSender.send(admin, console(), file)
                .orElseThrow(() -> new CliException("the cloud's version of Lazuli knows no updates; upgrade it first"));
        query.add("package", digest);
        SettingWarnings.print(admin, console(), () -> digest, overrides.settingKeys());
        JsonNode answer = admin.get(deploymentPath(name) + "/diff" + query);
        if (json) {
            printJson(answer);
        } else {
            print(answer.path("differences"));
        }
        return 0;
    }

    private void print(JsonNode differences) {
        Table table = new Table("KEY", "NOW", "AFTERWARDS");
        List<String> kept = new ArrayList<>();
        for (JsonNode difference : differences) {
            String key = difference.path("key").asText();
            if (difference.path("before").equals(difference.path("after"))) {
                kept.add(key);
            } else {
                table.row(key, shown(key, difference.path("before")), shown(key, difference.path("after")));
            }
        }
        console().print(kept.size() == differences.size() ? "Nothing would change." : table.toString());
        if (!kept.isEmpty()) {
            console().print("Set by hand, and kept: " + String.join(", ", kept));
        }
    }

    private static String shown(String key, JsonNode value) {
        return key.equals("package") ? UpdateWatch.shortDigest(value) : value.asText("-");
    }
}
