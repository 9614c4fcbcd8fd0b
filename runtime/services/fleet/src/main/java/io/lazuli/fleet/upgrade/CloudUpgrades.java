package io.lazuli.fleet.upgrade;

import io.lazuli.api.ApiException;
import io.lazuli.api.ApiJson;
import io.lazuli.api.fleet.UpgradeApi;
import io.lazuli.api.fleet.UpgradeApi.UpgradeStatus;
import io.lazuli.fleet.upgrade.UpgradeState.Upgrade;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.service.blobs.UpgradeArchive;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;

/**
 * Checks the owner's orders and stores them. The {@link RolloutAgent} of each node does the rest.
 *
 * @param process is empty if the node has no process of its own
 */
record CloudUpgrades(String node, Optional<NodeProcess> process, UpgradeStore store, UpgradeArchive archive, CloudHealth cloud,
        ApplicationCheck applications) implements UpgradeOperations {

    @Override
    public UpgradeStatus status() {
        return statusOf(store.read());
    }

    @Override
    public void upload(UpgradeApi.UploadArchive request, InputStream content) {
        requireRollouts();
        store.read().requireIdle();
        try {
            archive.write(request.sha256(), request.sizeBytes(), content);
        } catch (IOException e) {
            throw ApiException.invalid("the archive did not arrive: " + e.getMessage());
        }
    }

    @Override
    public UpgradeStatus begin(UpgradeApi.BeginUpgrade request) {
        List<String> nodes = members();
        String id = idOf(request.id());
        UpgradeStatus begun = order(state -> state.beginUpgrade(id, request.sha256(), millis(request.timeoutSeconds()), nodes),
                () -> checkUpgrade(request, nodes));
        if (request.ignore().isEmpty()) {
            return begun;
        }
        store.updateBaseline(request.sha256(), baseline -> baseline.ignoring(request.ignore()));
        return status();
    }

    private void checkUpgrade(UpgradeApi.BeginUpgrade request, List<String> nodes) {
        try {
            process.orElseThrow().checkUpgradable();
            List<String> ofRoot = cloud.nodesOfRoot();
            if (!request.allowRoot() && !ofRoot.isEmpty()) {
                throw new ApiException(409, "NodeRunsAsRoot", "root would run the archive on " + String.join(", ", ofRoot)
                        + "; run the nodes as another user, or add --allow-root");
            }
            requireWhole(nodes, "");
            if (archive.sizeBytes(request.sha256()).isEmpty()) {
                throw new ApiException(409, UpgradeApi.ARCHIVE_MISSING, "the cloud does not have this archive; upload it first");
            }
        } catch (IOException e) {
            throw new ApiException(409, "NodeRefuses", node + " refuses: " + e.getMessage());
        }
    }

    @Override
    public UpgradeStatus finish(UpgradeApi.FinishUpgrade request) {
        return order(state -> state.finish(request.force()), () -> checkFinish(request));
    }

    /** An instance that has not crashed counts at once, because each step has already waited for it. */
    private void checkFinish(UpgradeApi.FinishUpgrade request) {
        Optional.ofNullable(store.read().upgrade()).filter(upgrade -> !request.force())
                .flatMap(upgrade -> applications.obstacle(upgrade, request.ignore(), Duration.ZERO)).ifPresent(obstacle -> {
                    throw new ApiException(409,
                            obstacle.failed() ? UpgradeApi.APPLICATION_FAILED : UpgradeApi.APPLICATION_NOT_READY,
                            obstacle.text() + ". The upgrade stays open, and 'lazuli upgrade rollback' goes back");
                });
    }

    @Override
    public UpgradeStatus rollBack(UpgradeApi.RollBackUpgrade request) {
        List<String> nodes = members();
        String id = idOf(request.id());
        return order(state -> state.beginRollback(id, millis(request.timeoutSeconds()), nodes).forceRollback(request.force()),
                () -> { });
    }

    @Override
    public UpgradeStatus restart(UpgradeApi.RestartNodes request) {
        List<String> members = members();
        List<String> nodes = request.node() == null ? members : List.of(request.node());
        String id = idOf(request.id());
        return order(state -> state.beginRestart(id, millis(request.timeoutSeconds()), nodes), () -> {
            if (!members.containsAll(nodes)) {
                throw new ApiException(404, "NodeNotFound", "no node " + request.node() + " runs; see 'lazuli status'");
            }
            requireWhole(nodes, nodes.getFirst());
        });
    }

    /** An order that changes nothing is a repetition, and needs no checks. */
    private UpgradeStatus order(UnaryOperator<UpgradeState> change, Runnable checks) {
        UpgradeState state = store.read();
        if (change.apply(state).equals(state)) {
            return statusOf(state);
        }
        requireRollouts();
        checks.run();
        return statusOf(store.update(change));
    }

    private List<String> members() {
        List<String> nodes = cloud.nodes();
        if (!nodes.contains(node)) {
            throw ApiException.busy(node + " is no member of the cloud now");
        }
        return nodes;
    }

    private void requireRollouts() {
        if (cloud.formatLevel() < FormatLevel.FLEET) {
            throw new ApiException(409, "NodesTooOld", "upgrades and restarts by command need format level " + FormatLevel.FLEET
                    + "; first upgrade all nodes by hand");
        }
        if (process.isEmpty()) {
            throw new ApiException(409, "NodeRefuses", node + " was not started by 'lazuli node', so it cannot restart itself");
        }
    }

    private void requireWhole(List<String> nodes, String except) {
        List<String> obstacles = cloud.obstacles(nodes, except);
        if (!obstacles.isEmpty()) {
            throw new ApiException(409, UpgradeApi.NOT_WHOLE, "the cloud is not whole: " + String.join("; ", obstacles));
        }
    }

    private static String idOf(String given) {
        return given == null ? UUID.randomUUID().toString() : given;
    }

    private static long millis(int seconds) {
        return TimeUnit.SECONDS.toMillis(seconds);
    }

    private UpgradeStatus statusOf(UpgradeState state) {
        Upgrade upgrade = state.upgrade();
        Rollout rollout = state.rollout();
        return new UpgradeStatus(cloud.formatLevel(), FormatLevel.UNDERSTOOD.highest(),
                upgrade == null ? null : new UpgradeApi.OpenUpgrade(upgrade.version(), upgrade.sha256(),
                        upgrade.finishAtMillis() == 0 ? null : upgrade.finishAtMillis(), upgrade.problem(),
                        store.baseline(upgrade.sha256()).ignored()),
                rollout == null ? null : new UpgradeApi.NodeRollout(rollout.id(), ApiJson.word(rollout.kind()),
                        ApiJson.word(rollout.phase()), rollout.detail(), rollout.steps().stream()
                                .map(step -> new UpgradeApi.RolloutStep(step.node(), ApiJson.word(step.state()))).toList()));
    }
}
