package io.lazuli.fabric.deployment;

import io.lazuli.fabric.api.BuildChange;
import io.lazuli.fabric.api.BuildOptions;
import io.lazuli.fabric.api.BuildOrigin;
import io.lazuli.fabric.api.FabricErrorCode;
import io.lazuli.fabric.deployment.DeploymentReply.Refused;
import java.util.Optional;

/**
 * Keeps the result of a build from replacing code that was chosen later. Builds are ordered among themselves by their numbers,
 * and against all other choices by the revision at their start. A choice counts also if it changes nothing. Pure.
 */
public final class BuildOrder {

    private BuildOrder() {}

    /** Why a deploy or a change of settings with this change cannot be taken. */
    public static Optional<Refused> objection(DeploymentState state, BuildChange change) {
        BuildLedger ledger = BuildLedger.of(state);
        int number = change.origin().number();
        if (change.origin().exists() && number < ledger.highestBuild()) {
            return outdated(number, "'" + state.name() + "' has taken the later build " + ledger.highestBuild());
        }
        if (change.origin().exists() && change.startRevision() < ledger.fenceRevision()) {
            return outdated(number, "'" + state.name() + "' was deployed, rolled back, swapped, moved or removed since it began");
        }
        return ledger.options().after(change.edit()).objection().map(text -> new Refused(FabricErrorCode.INVALID_PACKAGE, text));
    }

    private static Optional<Refused> outdated(int number, String cause) {
        return Optional.of(new Refused(FabricErrorCode.BUILD_OUTDATED,
                "build " + number + " is not deployed, because " + cause + "; deploy again if you still want this source"));
    }

    static Optional<Refused> objection(DeploymentState state, DeploymentRequest request) {
        return intent(state, request).filter(intent -> !intent.fences() || !intent.change().origin().exists())
                .flatMap(intent -> objection(state, intent.change()));
    }

    /** What is stored behind the other events of a request that was not refused. Those lead to the second state. */
    static Optional<DeploymentEvent> event(DeploymentState before, DeploymentRequest request, DeploymentState after) {
        return intent(before, request).flatMap(intent -> {
            BuildOrigin origin = intent.change().origin();
            BuildLedger old = BuildLedger.of(before);
            BuildLedger next = new BuildLedger(old.options().after(intent.change().edit()),
                    Math.max(old.highestBuild(), Math.max(origin.number(), BuildLedger.highestIn(after))),
                    intent.fences() ? before.revision() + 1 : old.fenceRevision());
            boolean needed = before.builds().isPresent() || origin.exists() || !next.options().equals(BuildOptions.NONE)
                    || request instanceof DeploymentRequest.ChangeBuilds;
            BuildOrigin ofNewVersion = after.versions().entryOf(intent.requestId()).isPresent() ? origin : BuildOrigin.NONE;
            return needed && (ofNewVersion.exists() || !before.builds().equals(Optional.of(next)))
                    ? Optional.of(new DeploymentEvent.BuildsChanged(next, ofNewVersion)) : Optional.empty();
        });
    }

    /** @param fences whether it chooses code in another way than by a build */
    private record Intent(String requestId, BuildChange change, boolean fences) {}

    /** Empty for a repetition, and for a request that does not concern builds. */
    private static Optional<Intent> intent(DeploymentState state, DeploymentRequest request) {
        Intent intent = switch (request) {
            case DeploymentRequest.Deploy deploy when state.phase() == DeploymentState.Phase.ABSENT ->
                    new Intent(deploy.requestId(), deploy.build(), !deploy.build().origin().exists());
            case DeploymentRequest.Restore restore when state.phase() == DeploymentState.Phase.ABSENT ->
                    new Intent(restore.requestId(), restore.build(), true);
            case DeploymentRequest.StartUpdate start -> new Intent(start.requestId(), start.build(), fences(state, start));
            case DeploymentRequest.Swap swap -> new Intent(swap.requestId(), BuildChange.NONE, true);
            case DeploymentRequest.CancelUpdate cancel -> new Intent(cancel.requestId(), BuildChange.NONE, true);
            case DeploymentRequest.SetTenancy wanted ->
                    new Intent("", BuildChange.NONE, !wanted.tenancy().project().equals(state.tenancy().project()));
            case DeploymentRequest.ChangeBuilds wanted -> new Intent("", BuildChange.of(wanted.edit()), false);
            default -> null;
        };
        return Optional.ofNullable(intent).filter(found -> state.versions().entryOf(found.requestId()).isEmpty());
    }

    /** A swap that has to keep a sign-in comes as a change of settings with another package. */
    private static boolean fences(DeploymentState state, DeploymentRequest.StartUpdate start) {
        return switch (start.cause()) {
            case DEPLOY, STAGE -> !start.build().origin().exists();
            case SET -> !start.target().packageDigest().equals(state.packageDigest());
            case ROLLBACK, SWAP -> true;
        };
    }
}
