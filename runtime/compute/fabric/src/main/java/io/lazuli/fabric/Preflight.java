package io.lazuli.fabric;

import io.lazuli.fabric.api.FabricErrorCode;
import io.lazuli.fabric.api.FabricException;
import io.lazuli.fabric.deployment.VersionSpec;
import io.lazuli.host.packages.JavaOptions;
import io.lazuli.kernel.Asking;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.spec.agent.NodeAgentProtocol;
import io.lazuli.spec.agent.NodeAgentProtocol.Command;
import io.lazuli.spec.agent.ProgramSearch;
import io.lazuli.spec.agent.ProgramSearch.Missing;
import io.lazuli.spec.agent.ProgramSearch.Need;
import io.lazuli.spec.agent.ProgramSearch.Needs;
import io.lazuli.spec.agent.ProgramSearch.Program;
import io.lazuli.spec.conf.ProgramCommand;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.RoleSpec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.receptionist.Receptionist;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Looks at a version before anything changes: whether the nodes have its programs, and whether its options for Java apply.
 * It refuses only what is certain to fail. A node that does not answer may have the program.
 */
record Preflight(ActorSystem<?> system, FormatLevel level) {

    private static final Logger LOG = LoggerFactory.getLogger(Preflight.class);
    /** The node may have to fetch the package. Both waits together are shorter than a client's. */
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(8);
    private static final Duration FIND_TIMEOUT = Duration.ofSeconds(2);
    private static final int MAX_NAMED_NODES = 10;
    private static final String PATH = "PATH";

    /**
     * What the nodes have said.
     *
     * @param complete whether every compute node has answered
     */
    record Survey(Needs needs, List<Missing> answers, boolean complete, boolean sandbox) {

        static final Survey NONE = new Survey(new Needs(false, List.of()), List.of(), false, false);
    }

    /**
     * Gives the warnings, or fails with a {@link FabricException}.
     *
     * @param running what the version replaces
     */
    CompletionStage<List<String>> check(
            VersionSpec target, Optional<VersionSpec> running, Supplier<CompletionStage<Boolean>> sandbox) {
        List<RoleSpec> images = level.hasReached(FormatLevel.IMAGES) ? target.roles() : List.of();
        return checkPrograms(target, running, sandbox).thenCombine(
                ImagePreflight.check(system, images, running.map(VersionSpec::roles).orElse(List.of())),
                (ofPrograms, ofImages) -> Stream.concat(ofPrograms.stream(), ofImages.stream()).toList());
    }

    private CompletionStage<List<String>> checkPrograms(
            VersionSpec target, Optional<VersionSpec> running, Supplier<CompletionStage<Boolean>> sandbox) {
        List<String> ofJava = target.roles().stream().filter(role -> !role.options().hasImage())
                .flatMap(role -> JavaOptions.warnings(role.name(), role.options(), role.memoryMib(), role.settings()).stream())
                .toList();
        List<Program> programs = new ArrayList<>(programsOf(target));
        running.filter(old -> old.packageDigest().equals(target.packageDigest()))
                .ifPresent(same -> programs.removeAll(programsOf(same)));
        if (programs.isEmpty() || !level.hasReached(FormatLevel.APPLICATIONS)) {
            return CompletableFuture.completedStage(ofJava);
        }
        return sandbox.get().thenCompose(confined -> survey(target.packageDigest(), programs, confined))
                .exceptionally(failure -> {
                    LOG.warn("The programs of package {} were not looked for: {}", target.packageDigest(), failure.toString());
                    return Survey.NONE;
                })
                .thenApply(survey -> Stream.concat(judge(survey, target.roles(), running.isPresent()).stream(), ofJava.stream())
                        .toList());
    }

    /**
     * A first deploy replaces nothing. So a package other than a folder is only warned of then: scripts have always been able
     * to deploy it first and to install its interpreter afterwards.
     */
    static List<String> judge(Survey survey, List<RoleSpec> roles, boolean replaces) {
        List<String> warnings = new ArrayList<>();
        List<String> refusals = new ArrayList<>();
        for (Need need : survey.needs().needs()) {
            List<String> lacking = survey.answers().stream().filter(answer -> answer.needs().contains(need))
                    .map(answer -> answer.node().toString()).sorted().toList();
            if (lacking.isEmpty()) {
                continue;
            }
            boolean everywhere = survey.complete() && lacking.size() == survey.answers().size();
            String sentence = "role '" + need.role() + "' needs the program '" + need.program() + "', which is missing "
                    + (survey.sandbox() ? "in the sandbox " : "") + "on " + (everywhere ? "every compute node (" : "")
                    + String.join(", ", lacking.stream().limit(MAX_NAMED_NODES).toList())
                    + (lacking.size() > MAX_NAMED_NODES ? " and others" : "") + (everywhere ? ")" : "");
            boolean starts = roles.stream().anyMatch(role -> role.name().equals(need.role()) && startsAtOnce(role));
            if (everywhere && need.certain() && starts && (replaces || survey.needs().folder())) {
                refusals.add(sentence);
            } else {
                warnings.add(sentence + "; " + remedy(survey));
            }
        }
        if (!refusals.isEmpty()) {
            throw new FabricException(FabricErrorCode.INVALID_PACKAGE,
                    String.join("; ", refusals) + "; " + remedy(survey) + ". Nothing was changed");
        }
        return warnings;
    }

    private static String remedy(Survey survey) {
        return survey.sandbox() ? "install it below /usr, or show it by lazuli.host.sandbox.read-only"
                : "install it there, on the PATH of the node";
    }

    private static boolean startsAtOnce(RoleSpec role) {
        return role.options().beforeUpdate() > 0 || (role.kind() != RoleKind.JOB && role.instances() > 0);
    }

    /** Without images, those that the node's JDK runs, and those whose {@code PATH} is a secret. */
    private static List<Program> programsOf(VersionSpec version) {
        return version.roles().stream()
                .filter(role -> !role.options().command().isEmpty() && !ProgramCommand.isJava(role.options().command())
                        && !role.secrets().containsKey(PATH) && !role.options().hasImage())
                .map(role -> new Program(role.name(), role.options().command(), role.settings().getOrDefault(PATH, ""))).toList();
    }

    private CompletionStage<Survey> survey(String digest, List<Program> programs, boolean sandbox) {
        CompletionStage<Receptionist.Listing> found = Asking.ask(system.receptionist(),
                replyTo -> Receptionist.find(NodeAgentProtocol.SERVICE_KEY, replyTo), FIND_TIMEOUT, system);
        return found.thenCompose(listing -> {
            int agents = listing.getAllServiceInstances(NodeAgentProtocol.SERVICE_KEY).size();
            // The agent of this node is known to be alive.
            Optional<ActorRef<Command>> reader = listing.getServiceInstances(NodeAgentProtocol.SERVICE_KEY).stream()
                    .max(Comparator.comparing(agent -> agent.path().address().hasLocalScope()));
            return reader.isEmpty() ? CompletableFuture.completedStage(Survey.NONE)
                    : Asking.<Command, Needs>ask(reader.get(), replyTo -> new ProgramSearch.ReadNeeds(digest, programs, replyTo),
                                    READ_TIMEOUT, system)
                            .thenCompose(needs -> find(needs, sandbox, agents));
        });
    }

    private CompletionStage<Survey> find(Needs needs, boolean sandbox, int agents) {
        return Asking.<Command, Missing>askAll(NodeAgentProtocol.SERVICE_KEY,
                replyTo -> new ProgramSearch.FindMissing(needs.needs(), sandbox, replyTo), FIND_TIMEOUT, system)
                .thenApply(asked -> {
                    List<Missing> answers = asked.stream().flatMap(Optional::stream).toList();
                    return new Survey(needs, answers, answers.size() >= Math.max(agents, asked.size()), sandbox);
                });
    }
}
