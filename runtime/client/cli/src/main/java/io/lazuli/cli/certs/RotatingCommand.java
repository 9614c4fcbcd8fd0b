package io.lazuli.cli.certs;

import io.lazuli.api.fleet.AuthorityApi;
import io.lazuli.api.fleet.AuthorityApi.AuthorityState;
import io.lazuli.api.fleet.AuthorityApi.EnrolledNode;
import io.lazuli.api.fleet.AuthorityApi.Rotate;
import io.lazuli.api.fleet.AuthorityApi.Rotated;
import io.lazuli.api.fleet.AuthorityApi.RotationOrder;
import io.lazuli.api.monitor.DiagnosisApi;
import io.lazuli.api.monitor.StatusApi;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.AdminException;
import io.lazuli.cli.command.ServiceCall;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.kernel.files.DurableFiles;
import io.lazuli.net.certificate.CaDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/** A command that has a cloud replace its CA, its master key and its admin token, and follows that to its end. */
abstract class RotatingCommand extends ServiceCall {

    private static final Duration MAX_STEP_TIME = Duration.ofMinutes(2);
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
    private static final String NEXT_STEPS = """
            Replace your copy of the master key with a node's master.key.
            Browsers and other clients must trust the new CA, and no longer the old one: see 'lazuli certs trust' on a node.
            Everybody has to sign in again. Restart all deployments, because running roles know only the old CA.""";

    RotatingCommand() {
        super("rotation of the CA");
    }

    /** @param advice printed last */
    final void rotate(List<String> revokedNodes, String advice) {
        AdminClient before = oneRemainingNode(StoredCaCommands.overHttps(adminOfCloud()), revokedNodes);
        try {
            // The directory is made first, because a failure after the request would lose the new token.
            Path parent = options().contextFile().path().toAbsolutePath().getParent();
            DurableFiles.createPrivateDirectory(parent);
            Path directory = Files.createTempDirectory(parent, "rotation-");
            Rotated rotated = begin(before, revokedNodes, directory);
            Path ca = directory.resolve(CaDirectory.AUTHORITIES);
            Path token = directory.resolve("token");
            DurableFiles.replace(ca, rotated.authorities());
            DurableFiles.replaceSecret(token, rotated.adminToken());
            console().note("The new CA is in " + ca + ", and the new admin token in " + token + ".");
            AdminClient after = new AdminClient(before.endpoints(), Optional.of(rotated.adminToken()),
                    before.trust().and(Optional.of(ca)), String.join(", ", before.endpoints()));
            await(after);
            List<String> nodes = after.call(AuthorityApi.STATE).nodes().stream().map(EnrolledNode::node).toList();
            if (json) {
                printJson(Map.of("revoked", revokedNodes, "ca", ca.toString(), "adminTokenFile", token.toString(),
                        "nodes", nodes, "masterKeyId", rotated.masterKeyId()));
            } else {
                console().print("The CA, the master key and the admin token are replaced on " + String.join(", ", nodes)
                        + ".\n" + NEXT_STEPS + advice);
            }
        } catch (IOException e) {
            throw new CliException("cannot save the new CA and token: " + e
                    + "; 'lazuli certs status' on a node shows the state");
        }
    }

    /** A client that turns to further endpoints could bring the new token to the stolen node. */
    private static AdminClient oneRemainingNode(AdminClient all, List<String> revokedNodes) {
        Set<String> revoked = all.call(StatusApi.STATUS).nodes().stream().filter(node -> revokedNodes.contains(node.id()))
                .flatMap(node -> node.endpoints().values().stream()).collect(Collectors.toSet());
        String why = "all endpoints are those of revoked nodes";
        for (String endpoint : all.endpoints()) {
            AdminClient one = all.onlyAt(endpoint);
            try {
                if (!revoked.contains(endpoint) && !revokedNodes.contains(one.call(DiagnosisApi.MEMBERS).node())) {
                    return one;
                }
            } catch (CliException silent) {
                why = silent.getMessage();
            }
        }
        throw new CliException("nothing was done: " + why + "; run this on another node");
    }

    private static Rotated begin(AdminClient admin, List<String> revokedNodes, Path directory) throws IOException {
        try {
            return admin.call(AuthorityApi.ROTATE, new Rotate(new RotationOrder(UUID.randomUUID().toString(), revokedNodes)));
        } catch (AdminException | CliException e) {
            Files.delete(directory);
            throw e instanceof AdminException refused && refused.status() != 401 && refused.status() < 500 ? e
                    : new CliException(e.getMessage()
                            + ". If the rotation has begun, each node has the new admin.token and ca.pem");
        }
    }

    private void await(AdminClient admin) {
        String last = "";
        long sinceNanos = System.nanoTime();
        try {
            for (Optional<String> step = stepOf(admin); step.isPresent(); step = stepOf(admin)) {
                if (!step.get().equals(last)) {
                    last = step.get();
                    sinceNanos = System.nanoTime();
                } else if (System.nanoTime() - sinceNanos > MAX_STEP_TIME.toNanos()) {
                    throw new CliException("the rotation has not ended: " + last + ". It goes on by itself. Give a node that"
                            + " is down another node's admin.token, and start it. Or give it up with 'lazuli node revoke NAME',"
                            + " with --keep-keys if it is wiped. 'lazuli certs status' shows the state");
                }
                console().progress(last);
                Thread.sleep(POLL_INTERVAL);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CliException("interrupted; the rotation goes on, and 'lazuli certs status' shows it");
        } finally {
            console().clearProgress();
        }
    }

    /** Empty at the end. A node refuses the new token until it has taken its first step. */
    private static Optional<String> stepOf(AdminClient admin) {
        try {
            AuthorityState state = admin.call(AuthorityApi.STATE);
            String awaited = state.nodes().stream().filter(EnrolledNode::awaited)
                    .map(node -> node.node() + (node.problem().isEmpty() ? "" : " (" + node.problem() + ")"))
                    .collect(Collectors.joining(", "));
            return Optional.of(state.rotation()).filter(step -> !step.isEmpty())
                    .map(step -> awaited.isEmpty() ? step : step + "; waiting for " + awaited);
        } catch (AdminException e) {
            return Optional.of(e.isDenial() ? "the nodes take the new admin token" : e.getMessage());
        } catch (CliException e) {
            return Optional.of(e.getMessage());
        }
    }
}
