package io.lazuli.cli.deployment;

import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.AdminException;
import io.lazuli.cli.command.CloudCommand;
import io.lazuli.cli.command.Query;
import io.lazuli.cli.terminal.Table;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "ps", description = "Lists role instances with their state, node, restarts and last error.")
public final class PsCommand extends CloudCommand {

    private static final int SHOWN_ERROR_LENGTH = 80;

    @Parameters(paramLabel = "NAME", arity = "0..1", description = "Only this deployment.")
    private String name;

    @Option(names = "--staged", description = "Those of staged versions instead.")
    private boolean staged;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Override
    public Integer call() {
        AdminClient admin = admin();
        List<String> stopped = deployments(admin).filter(deployment -> deployment.path("stopped").asBoolean())
                .map(StartCommand::textOfStopped).toList();
        JsonNode answer = admin.get("/instances" + new Query().add("deployment", name).add("staged", staged ? true : null));
        if (json) {
            printJson(answer);
            return 0;
        }
        if (!answer.path("instances").isEmpty()) {
            console().print(table(answer, System.currentTimeMillis()).toString());
        } else if (stopped.isEmpty()) {
            console().print(staged ? "Nothing is staged." : name == null
                    ? "There are no instances. 'lazuli deploy word-count' deploys a sample."
                    : name + " has no instances. 'lazuli scale " + name + " ROLE=N' starts some.");
        }
        stopped.forEach(console()::print);
        return 0;
    }

    /** Fails for an unknown name. The instances are shown even if the list of all deployments is refused. */
    private Stream<JsonNode> deployments(AdminClient admin) {
        if (name != null) {
            return Stream.of(admin.get(deploymentPath(name)));
        }
        try {
            return json ? Stream.empty()
                    : StreamSupport.stream(admin.get("/deployments").path("deployments").spliterator(), false);
        } catch (AdminException e) {
            return Stream.empty();
        }
    }

    static Table table(JsonNode answer, long nowMillis) {
        // Versions are shown only while a deployment runs two.
        Map<String, Set<Integer>> versions = new HashMap<>();
        answer.findParents("version").forEach(instance -> versions
                .computeIfAbsent(instance.path("deployment").asText(), deployment -> new HashSet<>())
                .add(instance.path("version").asInt()));
        Table table = new Table("INSTANCE", "STATE", "NODE", "PID", "RESTARTS", "SINCE", "LAST ERROR");
        for (JsonNode instance : answer.path("instances")) {
            long pid = instance.path("pid").asLong();
            long sinceMillis = instance.path("sinceMillis").asLong();
            String node = instance.path("node").asText("-");
            boolean mixed = instance.has("version") && versions.get(instance.path("deployment").asText()).size() > 1;
            table.row(
                    instance.path("deployment").asText() + "/" + instanceName(instance),
                    instance.path("state").asText() + (mixed ? "(v" + instance.path("version").asInt() + ")" : ""),
                    node, pid == 0 ? "-" : pid, instance.path("restartCount").asText(),
                    sinceMillis == 0 ? "-" : age(nowMillis - sinceMillis), lastError(instance, !node.equals("-")));
        }
        return table;
    }

    /** {@code role/index}, as commands take it. */
    public static String instanceName(JsonNode instance) {
        return instance.path("role").asText() + "/" + instance.path("index").asText();
    }

    public static String age(long millis) {
        Duration age = Duration.ofMillis(Math.max(0, millis));
        if (age.toHours() >= 48) {
            return age.toDays() + "d";
        }
        if (age.toMinutes() >= 120) {
            return age.toHours() + "h";
        }
        return age.toSeconds() >= 120 ? age.toMinutes() + "m" : age.toSeconds() + "s";
    }

    /** Shortened if a log tells more; an instance without a node has none. */
    private static String lastError(JsonNode instance, boolean hasLog) {
        String error = instance.path("lastError").asText("");
        String line = error.equals("null") ? "" : error.lines().findFirst().orElse("");
        return !hasLog || line.length() <= SHOWN_ERROR_LENGTH ? line : line.substring(0, SHOWN_ERROR_LENGTH - 1) + "…";
    }
}
