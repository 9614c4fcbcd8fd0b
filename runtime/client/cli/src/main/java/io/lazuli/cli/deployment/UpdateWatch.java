package io.lazuli.cli.deployment;

import static io.lazuli.cli.admin.Patience.patiently;

import io.lazuli.api.fabric.Deployment;
import io.lazuli.api.fabric.DeploymentApi;
import io.lazuli.api.fabric.DeploymentApi.Instance;
import io.lazuli.api.fabric.DeploymentApi.ListInstances;
import io.lazuli.api.fabric.OfDeployment;
import io.lazuli.api.fabric.ScalingApi.Scaling;
import io.lazuli.api.fabric.UpdateApi;
import io.lazuli.api.fabric.UpdateApi.History;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.job.JobClient;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Console;
import io.lazuli.cli.traffic.TrafficText;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Shows each step of an update, until it ends or pauses. */
public final class UpdateWatch {

    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(250);
    /** Of a role with more addresses, only the first are printed. */
    private static final int MAX_PRINTED_URLS = 40;
    private static final int FIRST_URLS = 10;
    private static final int SHOWN_DIGEST_CHARS = 12;
    /** How the error of a version begins: with an instance or with a run. */
    private static final Pattern CULPRIT = Pattern.compile("([a-z0-9-]+/\\d+) |job (\\S+/\\d+) ");

    private final AdminClient admin;
    private final Console console;
    private final String name;
    private final int version;
    private final long beganNanos = System.nanoTime();
    private final Set<String> told = new HashSet<>();
    /** The first step that has not been shown; negative before the first look. */
    private int nextStep = -1;
    /** Of the instance that was last seen failing. Its log cannot be read any more once the update has removed it. */
    private Optional<LastLines> earlierLines = Optional.empty();
    private List<Object> earlierFailure = List.of();
    private boolean linesAreShown;
    private boolean summary = true;
    private Function<Deployment, List<String>> volumeNews = after -> List.of();

    public UpdateWatch(AdminClient admin, Console console, String name, int version) {
        this.admin = admin;
        this.console = console;
        this.name = name;
        this.version = version;
    }

    /** For a command that tells the outcome itself: a success ends without addresses and hints. */
    UpdateWatch withoutSummary() {
        summary = false;
        return this;
    }

    /** Lets the summary tell what has changed about volumes. @param before empty if the deployment is new */
    UpdateWatch comparingWith(Optional<Deployment> before) {
        volumeNews = after -> VolumesText.news(before, after);
        return this;
    }

    /** As tables show the digest of a package. */
    public static String shortDigest(String digest) {
        return digest.substring(0, Math.min(SHOWN_DIGEST_CHARS, digest.length()));
    }

    static void printUrls(Console console, Deployment deployment) {
        deployment.roles().stream().flatMap(Deployment.Role::andEndpoints).filter(role -> role.urls() != null)
                .forEach(role -> printUrls(console, role.name(), role.urls()));
        PortsText.of(deployment).forEach(console::print);
    }

    private static void printUrls(Console console, String role, List<String> urls) {
        boolean cut = urls.size() > MAX_PRINTED_URLS;
        urls.stream().limit(cut ? FIRST_URLS : MAX_PRINTED_URLS).forEach(url -> console.print(role + ": " + url));
        if (cut) {
            console.print(role + ": and " + (urls.size() - FIRST_URLS) + " more addresses, which the console lists");
        }
    }

    /**
     * @param cancelling whether the user wants the update undone
     * @throws CliException if the update does not end as the user wants
     */
    public void follow(boolean cancelling, Optional<Integer> timeoutSeconds) {
        while (true) {
            History history = patiently(() -> admin.call(UpdateApi.HISTORY, new OfDeployment(name)));
            UpdateApi.Version entry = history.versions().stream().filter(one -> one.version() == version).findFirst()
                    .orElseThrow(() -> new CliException(name + " has no version " + version + " any more"));
            UpdateApi.Progress update = history.update();
            if (!cancelling && !entry.error().isEmpty()) {
                showLastLines(entry.error());
            }
            if (update == null || update.version() != version) {
                conclude(history, entry, cancelling);
                return;
            }
            show(update, entry);
            if (update.stage().equals("paused")) {
                if (!entry.error().isEmpty()) {
                    throw new CliException("the update to version " + version + " has stopped: " + entry.error());
                }
                console.print("Paused. 'lazuli resume " + name + "' goes on, 'lazuli rollback " + name + "' goes back.");
                return;
            }
            if (timeoutSeconds.isPresent() && seconds() >= timeoutSeconds.get()) {
                throw new CliException("the update of " + name + " has not ended after " + timeoutSeconds.get()
                        + " s and goes on; 'lazuli history " + name + "' shows it");
            }
            showWaiting(entry.cause().equals("stage"));
            LockSupport.parkNanos(POLL_NANOS);
        }
    }

    private void show(UpdateApi.Progress update, UpdateApi.Version entry) {
        List<UpdateApi.Step> steps = update.steps();
        int step = update.step();
        String cause = entry.cause();
        switch (update.stage()) {
            case "migrating" -> tell("running the jobs of before-update; 'lazuli jobs " + name + "' shows them");
            case "reverting" -> {
                tell("undoing version " + version
                        + (entry.outcome().equals("failed") ? ", which has failed" : ""));
                tell("putting back " + describe(steps, step));
            }
            default -> {
                tell(switch (cause) {
                    case "swap" -> "the web roles now serve";
                    case "stage" -> "staging";
                    case "restart", "password" -> "restarting as";
                    default -> "updating to";
                } + " version " + version + " (package " + shortDigest(entry.packageDigest()) + ")");
                for (nextStep = nextStep < 0 ? step : nextStep; nextStep <= step && nextStep < steps.size(); nextStep++) {
                    tell("step " + (nextStep + 1) + " of " + steps.size() + ", " + describe(steps, nextStep));
                }
            }
        }
    }

    /** An update that is undone may stand before its first step, or behind its last. */
    private static String describe(List<UpdateApi.Step> steps, int index) {
        UpdateApi.Step step = index >= 0 && index < steps.size() ? steps.get(index) : new UpdateApi.Step(0, List.of());
        return "update domain " + step.updateDomain() + ": " + String.join(", ", step.instances());
    }

    /** Only what is out of the ordinary. */
    private void showWaiting(boolean staged) {
        patiently(() -> admin.call(DeploymentApi.INSTANCES, new ListInstances(name, staged))).instances().stream()
                .filter(instance -> !Set.of("Ready", "Stopping").contains(instance.state()))
                .filter(instance -> !instance.lastError().isEmpty())
                .findFirst().ifPresentOrElse(this::showTrouble, console::clearProgress);
    }

    private void showTrouble(Instance instance) {
        console.progress(instance.shortName() + (instance.version() == null || instance.version() == version ? ""
                : " of version " + instance.version()) + " is " + instance.state() + ": " + instance.lastError());
        List<Object> failure = List.of(instance.shortName(), instance.restartCount(), instance.lastError());
        if (!linesAreShown && instance.node() != null && !failure.equals(earlierFailure)) {
            earlierFailure = failure;
            earlierLines = Optional.of(LastLines.ofInstance(admin, name, instance.shortName(), instance.lastError()));
        }
    }

    /** At once, because the old version writes to the same log when it is put back. */
    private void showLastLines(String error) {
        Matcher culprit = CULPRIT.matcher(error);
        if (!linesAreShown && culprit.lookingAt()) {
            LastLines now = culprit.group(1) != null ? LastLines.ofInstance(admin, name, culprit.group(1), error)
                    : LastLines.ofRun(new JobClient(admin, console), culprit.group(2));
            earlierLines.filter(earlier -> now.lines().isEmpty() && earlier.source().equals(now.source())).orElse(now)
                    .print(console);
        }
        linesAreShown = true;
    }

    private void conclude(History history, UpdateApi.Version entry, boolean cancelling) {
        int current = history.current();
        String running = name + (current == 0 ? " runs nothing" : " runs version " + current);
        String outcome = entry.outcome();
        Optional<String> takenBack = Optional.ofNullable(entry.takenBack())
                .map(keys -> "The changes of these settings are taken back: " + String.join(", ", keys));
        if (!cancelling && !outcome.equals("succeeded")) {
            boolean neverCameUp = outcome.equals("failed") && history.versions().stream()
                    .noneMatch(one -> one.version() == current && one.outcome().equals("succeeded"));
            throw new CliException(switch (outcome) {
                case "failed" -> textOfFailure(history, entry, running);
                case "cancelled" -> "the update to version " + version + " was cancelled, and " + running;
                default -> name + " is being removed";
            } + takenBack.map(text -> "\n" + text + (neverCameUp ? ". Give them again, together with what is missing." : ""))
                    .orElse(""));
        }
        takenBack.ifPresent(console::print);
        if (!summary) {
            return;
        }
        Deployment deployment = patiently(() -> admin.call(DeploymentApi.SHOW, new OfDeployment(name)));
        if (Boolean.TRUE.equals(deployment.stopped())) {
            tell(name + " has version " + current);
            console.print(StartCommand.textOfStopped(deployment));
        } else {
            tell(running);
            ScalingText.of(deployment, role -> ScalingText.is(role, Scaling.HELD)).forEach(console::print);
            volumeNews.apply(deployment).forEach(console::print);
            printUrls(console, deployment);
        }
        TrafficText.of(deployment).forEach(console::print);
        if (history.staged() != null && history.staged() != 0) {
            console.print("Version " + history.staged() + " is staged. 'lazuli swap " + name + "' makes it live.");
            history.stagedRoles().forEach(role -> printUrls(console, role.name(), role.urls()));
        }
    }

    private String textOfFailure(History history, UpdateApi.Version entry, String running) {
        boolean unreleased = Objects.equals(history.unreleased(), version);
        if (!unreleased && history.current() != version) {
            return "version " + version + " has failed, and " + running + ": " + entry.error();
        }
        return "version " + version + " has failed" + (unreleased ? ", and " + running : "") + ": " + entry.error()
                + "\nIt is kept with its settings, because no version of " + name + " has come up yet. 'lazuli set " + name
                + " KEY=VALUE' adds to them and " + (unreleased ? "runs the jobs again." : "starts it again.");
    }

    private void tell(String news) {
        if (told.add(news)) {
            console.print(String.format(Locale.ROOT, "%6.1f s  %s", seconds(), news));
        }
    }

    private double seconds() {
        return (System.nanoTime() - beganNanos) / 1e9;
    }
}
