package io.lazuli.cli.deployment;

import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.AdminException;
import io.lazuli.cli.command.CloudCommand;
import io.lazuli.cli.command.Query;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Console;
import java.util.HashSet;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** Shows each step of an update, until it ends or pauses. */
public final class UpdateWatch {

    /** Longer than a cloud needs to get over the loss of a node. */
    private static final long MAX_OUTAGE_NANOS = TimeUnit.SECONDS.toNanos(45);
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final int SERVICE_UNAVAILABLE = 503;
    private static final int SHOWN_DIGEST_CHARS = 12;

    private final AdminClient admin;
    private final Console console;
    private final String name;
    private final int version;
    private final long beganNanos = System.nanoTime();
    private final Set<String> told = new HashSet<>();
    /** The first step that has not been shown; negative before the first look. */
    private int nextStep = -1;

    UpdateWatch(AdminClient admin, Console console, String name, int version) {
        this.admin = admin;
        this.console = console;
        this.name = name;
        this.version = version;
    }

    /** Repeats a request while no node answers it. */
    public static JsonNode patiently(Supplier<JsonNode> request) {
        long firstNanos = System.nanoTime();
        while (true) {
            try {
                return request.get();
            } catch (AdminException | CliException e) {
                boolean refused = e instanceof AdminException answer && answer.status() != SERVICE_UNAVAILABLE;
                if (refused || System.nanoTime() - firstNanos > MAX_OUTAGE_NANOS) {
                    throw e;
                }
                LockSupport.parkNanos(POLL_NANOS);
            }
        }
    }

    static String shortDigest(JsonNode whole) {
        String digest = whole.asText();
        return digest.substring(0, Math.min(SHOWN_DIGEST_CHARS, digest.length()));
    }

    static void printUrls(Console console, JsonNode roles) {
        roles.forEach(role -> role.path("urls").forEach(url -> console.print(role.path("name").asText() + ": " + url.asText())));
    }

    /**
     * @param cancelling whether the user wants the update undone
     * @throws CliException if the update does not end as the user wants
     */
    void follow(boolean cancelling, Optional<Integer> timeoutSeconds) {
        while (true) {
            JsonNode history = get(CloudCommand.deploymentPath(name) + "/history");
            JsonNode entry = elements(history.path("versions")).filter(one -> one.path("version").asInt() == version).findFirst()
                    .orElseThrow(() -> new CliException(name + " has no version " + version + " any more"));
            JsonNode update = history.path("update");
            if (update.path("version").asInt() != version) {
                conclude(history, entry, cancelling);
                return;
            }
            show(update, entry);
            if (update.path("stage").asText().equals("paused")) {
                if (!entry.path("error").asText().isEmpty()) {
                    throw new CliException("the update to version " + version + " has stopped: " + entry.path("error").asText());
                }
                console.print("Paused. 'lazuli resume " + name + "' goes on, 'lazuli rollback " + name + "' goes back.");
                return;
            }
            if (timeoutSeconds.isPresent() && seconds() >= timeoutSeconds.get()) {
                throw new CliException("the update of " + name + " has not ended after " + timeoutSeconds.get()
                        + " s and goes on; 'lazuli history " + name + "' shows it");
            }
            showWaiting(entry.path("cause").asText().equals("stage"));
            LockSupport.parkNanos(POLL_NANOS);
        }
    }

    private void show(JsonNode update, JsonNode entry) {
        JsonNode steps = update.path("steps");
        int step = update.path("step").asInt();
        String cause = entry.path("cause").asText();
        switch (update.path("stage").asText()) {
            case "migrating" -> tell("running the jobs of before-update; 'lazuli jobs " + name + "' shows them");
            case "reverting" -> {
                tell("undoing version " + version
                        + (entry.path("outcome").asText().equals("failed") ? ", which has failed" : ""));
                tell("putting back " + describe(steps.path(step)));
            }
            default -> {
                tell(switch (cause) {
                    case "swap" -> "the web roles now serve";
                    case "stage" -> "staging";
                    default -> "updating to";
                } + " version " + version + " (package " + shortDigest(entry.path("packageDigest")) + ")");
                for (nextStep = nextStep < 0 ? step : nextStep; nextStep <= step && nextStep < steps.size(); nextStep++) {
                    tell("step " + (nextStep + 1) + " of " + steps.size() + ", " + describe(steps.path(nextStep)));
                }
            }
        }
    }

    private static String describe(JsonNode step) {
        return "update domain " + step.path("updateDomain").asInt() + ": "
                + elements(step.path("instances")).map(JsonNode::asText).collect(Collectors.joining(", "));
    }

    /** Only what is out of the ordinary. */
    private void showWaiting(boolean staged) {
        elements(get("/instances" + new Query().add("deployment", name).add("staged", staged)).path("instances"))
                .filter(instance -> !Set.of("Ready", "Stopping").contains(instance.path("state").asText()))
                .filter(instance -> !instance.path("lastError").asText().isEmpty())
                .findFirst().ifPresentOrElse(instance -> console.progress(PsCommand.instanceName(instance) + " is "
                        + instance.path("state").asText() + ": " + instance.path("lastError").asText()), console::clearProgress);
    }

    private void conclude(JsonNode history, JsonNode entry, boolean cancelling) {
        int current = history.path("current").asInt();
        String running = name + (current == 0 ? " runs nothing" : " runs version " + current);
        String outcome = entry.path("outcome").asText();
        if (!cancelling && !outcome.equals("succeeded")) {
            throw new CliException(switch (outcome) {
                case "failed" -> "version " + version + " has failed, and " + running + ": " + entry.path("error").asText();
                case "cancelled" -> "the update to version " + version + " was cancelled, and " + running;
                default -> name + " is being removed";
            });
        }
        JsonNode deployment = get(CloudCommand.deploymentPath(name));
        if (deployment.path("stopped").asBoolean()) {
            tell(name + " has version " + current);
            console.print(StartCommand.textOfStopped(deployment));
        } else {
            tell(running);
            printUrls(console, deployment.path("roles"));
        }
        if (history.path("staged").asInt() != 0) {
            console.print("Version " + history.path("staged").asInt() + " is staged. 'lazuli swap " + name + "' makes it live.");
            printUrls(console, history.path("stagedRoles"));
        }
    }

    private void tell(String news) {
        if (told.add(news)) {
            console.print(String.format(Locale.ROOT, "%6.1f s  %s", seconds(), news));
        }
    }

    private double seconds() {
        return (System.nanoTime() - beganNanos) / 1e9;
    }

    private JsonNode get(String path) {
        return patiently(() -> admin.get(path));
    }

    private static Stream<JsonNode> elements(JsonNode array) {
        return StreamSupport.stream(array.spliterator(), false);
    }
}
