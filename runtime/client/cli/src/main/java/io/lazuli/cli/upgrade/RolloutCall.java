package io.lazuli.cli.upgrade;

import io.lazuli.api.fleet.UpgradeApi;
import io.lazuli.api.fleet.UpgradeApi.UpgradeStatus;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.AdminException;
import io.lazuli.cli.admin.Reply;
import io.lazuli.cli.command.ServiceCall;
import io.lazuli.cli.local.Processes;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.NumberOptions;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.UUID;
import java.util.function.Supplier;
import picocli.CommandLine.Option;

/** A command that begins a rollout and follows it. The rollout goes on if the command ends. */
public abstract class RolloutCall extends ServiceCall {

    static final String SUBJECT = "upgrades or restarts by command";

    /** A busy cloud lacks something for a moment now and then. */
    private static final Duration WHOLE_TIMEOUT = Duration.ofSeconds(15);
    /** Beyond its timeout, a node needs time for its stop and for the start of its previous version. */
    private static final Duration RESTART_ALLOWANCE = Duration.ofMinutes(4);

    protected final String id = UUID.randomUUID().toString();

    @Option(names = "--timeout", paramLabel = "SECONDS", defaultValue = UpgradeApi.DEFAULT_TIMEOUT_SECONDS,
            converter = NumberOptions.Seconds.class,
            description = "For each node to come back, and for each wait until the cloud is whole (default: ${DEFAULT-VALUE}).")
    protected int timeoutSeconds;

    @Option(names = "--no-wait", description = "Return when the cloud has begun.")
    protected boolean noWait;

    protected RolloutCall() {
        super(SUBJECT);
    }

    protected abstract Reply<UpgradeStatus> begin(AdminClient admin);

    /** Gets each status of the running rollout. */
    void onProgress(AdminClient admin, UpgradeStatus status) {}

    @Override
    protected void run() {
        print(rollOut(adminOfCloud()), json, UpgradeText::of);
    }

    /** Begins the rollout, and returns its last status. It fails if the rollout has stopped. */
    protected final Reply<UpgradeStatus> rollOut(AdminClient admin) {
        Reply<UpgradeStatus> begun = begin(admin);
        Reply<UpgradeStatus> last = noWait ? begun : follow(admin, begun);
        if (last.value().rollout().phase().equals("stopped")) {
            throw new CliException(UpgradeText.failure(last.value()));
        }
        return last;
    }

    /** Repeats an order while the cloud refuses it for a reason that may pass. */
    protected final Reply<UpgradeStatus> order(Supplier<Reply<UpgradeStatus>> request) {
        long beganNanos = System.nanoTime();
        while (true) {
            try {
                return request.get();
            } catch (AdminException e) {
                boolean passes = e.code().equals(UpgradeApi.NOT_WHOLE) || e.status() == HttpURLConnection.HTTP_UNAVAILABLE;
                Duration limit =
                        e.code().equals(UpgradeApi.NODE_RESTARTING) ? maxRestart() : passes ? WHOLE_TIMEOUT : Duration.ZERO;
                if (System.nanoTime() - beganNanos >= limit.toNanos()) {
                    throw e;
                }
                console().progress("waiting: " + e.getMessage());
                Processes.pauseLong();
            }
        }
    }

    private Reply<UpgradeStatus> follow(AdminClient admin, Reply<UpgradeStatus> begun) {
        Reply<UpgradeStatus> status = begun;
        while (UpgradeText.isActive(status.value().rollout())) {
            String progress = UpgradeText.progress(status.value().rollout());
            console().progress(progress);
            onProgress(admin, status.value());
            status = nextStatus(admin, progress);
            if (status.value().rollout() == null || !status.value().rollout().id().equals(begun.value().rollout().id())) {
                throw new CliException("another rollout has taken the place of this one; see 'lazuli upgrade status'");
            }
        }
        return status;
    }

    /** The only node that this command knows may be the one that restarts. */
    private Reply<UpgradeStatus> nextStatus(AdminClient admin, String progress) {
        long beganNanos = System.nanoTime();
        while (true) {
            Processes.pauseLong();
            try {
                return admin.ask(UpgradeApi.STATUS);
            } catch (AdminException | CliException e) {
                if (e instanceof AdminException refusal && refusal.status() < HttpURLConnection.HTTP_INTERNAL_ERROR) {
                    throw e;
                }
                if (System.nanoTime() - beganNanos > maxRestart().toNanos()) {
                    throw new CliException("the cloud has not answered since '" + progress + "': " + e.getMessage());
                }
                console().progress(progress + " (no answer at the moment)");
            }
        }
    }

    private Duration maxRestart() {
        return RESTART_ALLOWANCE.plusSeconds(timeoutSeconds);
    }
}
