package io.lazuli.fabric.controller;

import io.lazuli.fabric.api.FabricErrorCode;
import io.lazuli.fabric.api.FabricSettings;
import io.lazuli.fabric.api.Holding;
import io.lazuli.fabric.controller.Controller.AbsenceChecked;
import io.lazuli.fabric.controller.Controller.CancelRegistration;
import io.lazuli.fabric.controller.Controller.Command;
import io.lazuli.fabric.controller.Controller.ForgettingFailed;
import io.lazuli.fabric.controller.Controller.NameForgotten;
import io.lazuli.fabric.controller.Controller.NameRegistered;
import io.lazuli.fabric.controller.Controller.Register;
import io.lazuli.fabric.controller.Controller.RegisteringFailed;
import io.lazuli.fabric.controller.ControllerReply.Refused;
import io.lazuli.fabric.controller.ControllerReply.Registered;
import io.lazuli.fabric.controller.DirectoryState.Entry;
import io.lazuli.fabric.deployment.DeploymentState;
import io.lazuli.fabric.deployment.DeploymentState.Phase;
import io.lazuli.kernel.Clock;
import io.lazuli.spec.web.WebRoleInfo;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ObjLongConsumer;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.ActorContext;

/**
 * The controller's dealings with its {@link Directory}: which names there are.
 * Part of the controller, used by its thread alone. Holds the newest state that the directory has answered
 * with, and what is under way: at most one check and one forgetting for each name. A name
 * that is about to be free is not refused as another's: whoever wants it is told to try again.
 */
final class Names {

    private final ActorContext<Command> context;
    private final FabricSettings settings;
    private final Clock clock;
    private final Fleet fleet;
    private final ActorRef<Directory.Command> directory;
    private final ObjLongConsumer<String> checkAbsence;
    private final RouteClaims routeClaims;
    private final ProjectAdmission shares;
    private final ProjectReserves reserves;
    private final Set<String> checkingAbsence = new HashSet<>();
    private final Set<String> forgetting = new HashSet<>();
    /** The registrations of names that nobody deploys any more and that are only to be forgotten yet. */
    private final Map<String, Long> ending = new HashMap<>();
    /** Pekko pipes the answers to asks through a thread pool, so they can overtake each other. */
    private DirectoryState remembered = DirectoryState.empty();

    /** @param checkAbsence asks the entity of a name; {@link #onAbsenceChecked} follows with the registration that is passed */
    Names(
            ActorContext<Command> context, FabricSettings settings, Clock clock, Fleet fleet, ActorRef<Directory.Command> directory,
            ObjLongConsumer<String> checkAbsence) {
        this.context = context;
        this.settings = settings;
        this.clock = clock;
        this.fleet = fleet;
        this.directory = directory;
        this.checkAbsence = checkAbsence;
        this.routeClaims = new RouteClaims(settings.cloudDomain(), settings.registrationLock());
        this.shares = new ProjectAdmission(settings.cloudDomain(), settings.registrationLock());
        this.reserves = new ProjectReserves(settings.maxDeployments(), fleet::deployment);
    }

    void start(DirectoryState state) {
        remembered = state;
    }

    long epoch() {
        return remembered.epoch();
    }

    Set<String> all() {
        return remembered.entries().keySet();
    }

    void register(Register register) {
        Optional<Refused> refusal = refusal(register);
        if (refusal.isPresent()) {
            register.replyTo().tell(isEnding(register.name()) && fleet.deployment(register.name()).phase() == Phase.ABSENT
                    ? beingFreed() : refusal.get());
            return;
        }
        context.ask(
                DirectoryState.class, directory, settings.askTimeout(),
                replyTo -> new Directory.Register(register.name(), register.packageDigest(), replyTo),
                (state, failure) -> state == null ? new RegisteringFailed(register) : new NameRegistered(state, register));
    }

    private Optional<Refused> refusal(Register register) {
        DeploymentState known = fleet.deployment(register.name());
        if (register.packageDigest().isEmpty()) {
            return known.phase() == Phase.ABSENT ? Optional.empty() : Optional.of(beingFreed());
        }
        // The entry of a name that a project keeps, or has just given up, does not show that somebody is deploying.
        boolean kept = known.tenure().isOfTeam()
                || Optional.ofNullable(remembered.entries().get(register.name())).filter(entry -> entry.packageDigest().isEmpty())
                        .isPresent();
        return remembered.refusal(register.name(), register.packageDigest(), known.phase(), settings.maxDeployments(),
                        kept ? Long.MIN_VALUE : settings.registrationLock().toMillis(), clock.epochMillis())
                .or(() -> claim(register.name(), register.webRoles(), register.project(), register.createdProjects()));
    }

    private Optional<Refused> claim(String name, List<WebRoleInfo> wanted, String project, List<String> createdProjects) {
        List<WebRoleInfo> deployed = fleet.claimedRoles();
        List<WebRoleInfo> own = deployed.stream().filter(role -> role.deployment().equals(name)).toList();
        ProjectReserves.Request request = new ProjectReserves.Request(name, project, createdProjects,
                RouteClaims.size(own.stream()), RouteClaims.size(Stream.concat(own.stream(), wanted.stream())));
        Optional<Refused> refusal = wanted.stream().flatMap(role -> role.exposure().options().published().stream()
                        .flatMap(port -> ReservedPorts.of(context.getSystem()).settingOf(port.port()).stream()
                                .map(setting -> RouteClaims.refusal(role, port, "the nodes have it, by " + setting))))
                .findFirst().or(() -> reserves.refusal(request, all(), routeClaims.sizeByDeployment(deployed, clock.nanos())))
                .or(() -> routeClaims.claim(name, wanted, deployed, clock.nanos()));
        if (refusal.isEmpty()) {
            reserves.onAdmitted(request);
        }
        return refusal;
    }

    static Refused beingFreed() {
        return new Refused(FabricErrorCode.UNAVAILABLE, "the name is being freed; try again");
    }

    ControllerReply admit(Controller.Growth growth) {
        return shares.admit(growth, fleet.deployments(), clock.nanos())
                .map(ControllerReply.class::cast).orElseGet(ControllerReply.Acknowledged::new);
    }

    void withdraw(Controller.Withdraw withdraw) {
        shares.withdraw(withdraw.claim());
        routeClaims.release(withdraw.name());
        reserves.onSettled(fleet.deployment(withdraw.name()));
    }

    List<Holding> holdings(Optional<String> packageDigest) {
        return packageDigest.map(digest -> fleet.deployments().stream().filter(state -> state.packagesNeeded().contains(digest))
                .map(ProjectAdmission::holding).toList()).orElseGet(() -> shares.holdings(fleet.deployments(), clock.nanos()));
    }

    ControllerReply customHosts() {
        return new ControllerReply.CustomHosts(shares.customHosts(fleet.deployments(), clock.nanos()));
    }

    ControllerReply claimRoutes(Controller.ClaimRoutes claim) {
        return claim(claim.name(), claim.webRoles(), claim.project(), claim.createdProjects())
                .map(ControllerReply.class::cast).orElseGet(ControllerReply.Acknowledged::new);
    }

    /** From now on the fleet knows the routes of a deployment that exists. */
    void onChanged(DeploymentState state) {
        shares.onChanged(state);
        reserves.onSettled(state);
        if (state.phase() != Phase.ABSENT) {
            routeClaims.onChanged(state.name(), state.publicPorts());
        }
    }

    void onRegistered(NameRegistered registered) {
        remembered = remembered.orNewer(registered.state());
        ending.remove(registered.request().name());
        Entry entry = registered.state().entries().get(registered.request().name());
        registered.request().replyTo().tell(new Registered(entry.registration()));
    }

    static void onRegisteringFailed(RegisteringFailed failed) {
        failed.request().replyTo().tell(new Refused(FabricErrorCode.UNAVAILABLE,
                "the fabric controller cannot store the deployment at this moment; try again"));
    }

    void cancel(CancelRegistration cancel) {
        Entry entry = remembered.entries().get(cancel.name());
        if (entry != null && entry.registration() == cancel.registration()) {
            routeClaims.release(cancel.name());
            if (!isKept(cancel.name())) {
                ending.put(cancel.name(), entry.registration());
            }
            forgetIfAbsent(cancel.name(), entry);
        }
    }

    /** That nothing has been heard of a deployment does not mean that there is none: its entity is asked first. */
    private void forgetIfAbsent(String name, Entry entry) {
        if (fleet.deployment(name).phase() == Phase.ABSENT && !isKept(name) && checkingAbsence.add(name)) {
            checkAbsence.accept(name, entry.registration());
        }
    }

    /** Without an answer the name is kept; {@link #forgetAbandoned} asks again. */
    void onAbsenceChecked(AbsenceChecked checked) {
        checkingAbsence.remove(checked.name());
        Entry entry = remembered.entries().get(checked.name());
        boolean absent = checked.state().isPresent() && fleet.deployment(checked.name()).phase() == Phase.ABSENT;
        if (checked.state().isPresent() && !absent) {
            ending.remove(checked.name());
        }
        if (absent && entry != null && entry.registration() == checked.registration()) {
            forget(checked.name());
        }
    }

    void forget(String name) {
        Entry entry = remembered.entries().get(name);
        if (entry != null && !isKept(name) && forgetting.add(name)) {
            ending.put(name, entry.registration());
            context.ask(
                    DirectoryState.class, directory, settings.askTimeout(), replyTo -> new Directory.Forget(name, entry.registration(), replyTo),
                    (state, failure) -> state == null ? new ForgettingFailed(name) : new NameForgotten(state, name));
        }
    }

    void onForgotten(NameForgotten forgotten) {
        remembered = remembered.orNewer(forgotten.state());
        forgetting.remove(forgotten.name());
        if (!remembered.entries().containsKey(forgotten.name())) {
            fleet.forget(forgotten.name());
            reserves.release(forgotten.name()::equals);
            ending.remove(forgotten.name());
        }
    }

    /** It will be tried again by {@link #forgetAbandoned}. */
    void onForgettingFailed(ForgettingFailed failed) {
        forgetting.remove(failed.name());
    }

    /** Clears away what deploys and removals have left behind that never ended, and tries again what has failed. */
    void forgetAbandoned() {
        reserves.release(name -> !all().contains(name));
        remembered.entries().forEach((name, entry) -> {
            if (isEnding(name) || clock.settledMillis() - entry.registeredAtMillis() > settings.registrationGrace().toMillis()) {
                forgetIfAbsent(name, entry);
            }
        });
    }

    /** A name that a project keeps stays in the directory, so that its project can be listed with it. */
    private boolean isKept(String name) {
        return fleet.deployment(name).tenure().isOfTeam();
    }

    private boolean isEnding(String name) {
        Entry entry = remembered.entries().get(name);
        return entry != null && Long.valueOf(entry.registration()).equals(ending.get(name));
    }
}
