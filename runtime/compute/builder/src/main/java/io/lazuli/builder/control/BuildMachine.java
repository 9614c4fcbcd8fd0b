package io.lazuli.builder.control;

import io.lazuli.builder.docker.Buildah;
import io.lazuli.builder.work.BuildExecutor;
import io.lazuli.kernel.Blocking;
import io.lazuli.packing.recipe.OfficialImages;
import io.lazuli.spec.agent.NodeReport;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * This compute node as a place for builds.
 *
 * @param report asks the node's agent, and blocks
 */
record BuildMachine(String node, int slots, BuildExecutor executor, Supplier<NodeReport> report,
        Function<BuildRecord, BuildRunner.Execution> executions) implements BuildRunner.Machine {

    @Override
    public BuildOffer offer(BuildNeeds needs) {
        boolean containers = needs.method() != BuildNeeds.Method.NODE_TOOLCHAIN;
        Optional<String> problem = closure()
                .or(() -> needs.method() == BuildNeeds.Method.DOCKERFILE ? Buildah.problem() : Optional.empty())
                .or(() -> executor.problem(needs.tenancy(), containers));
        if (problem.isPresent()) {
            return new BuildOffer(node, problem.get(), false, versionsWhileClosed(needs));
        }
        return new BuildOffer(node, "", containers && !Blocking.await(executor.host().containers().check()).hasSubordinateIds(),
                versions(needs));
    }

    /** A drain may last for long, so such a node tells what it has. A stop and a shortage of disk pass. */
    private Map<String, List<String>> versionsWhileClosed(BuildNeeds needs) {
        if (needs.method() != BuildNeeds.Method.NODE_TOOLCHAIN
                || (slots > 0 && (report.get().leaving() || executor.diskProblem().isPresent()))) {
            return Map.of();
        }
        return slots > 0 && executor.problem(needs.tenancy(), false).isEmpty() ? versions(needs)
                : needs.languages().stream().collect(Collectors.toMap(word -> word, word -> List.of()));
    }

    private Map<String, List<String>> versions(BuildNeeds needs) {
        boolean sandbox = needs.tenancy().sandbox() || needs.tenancy().network();
        Map<String, List<String>> versions = new HashMap<>();
        needs.languages().stream().flatMap(word -> OfficialImages.probed(word).stream()).forEach(
                language -> executor.findVersions(language, sandbox).ifPresent(found -> versions.put(language.word(), found)));
        return versions;
    }

    @Override
    public boolean acceptsBuilds() {
        return closure().or(executor::diskProblem).isEmpty();
    }

    @Override
    public BuildRunner.Execution start(BuildRecord build) {
        return executions.apply(build);
    }

    private Optional<String> closure() {
        if (slots == 0) {
            return Optional.of("its lazuli.builds.max-per-node is 0");
        }
        NodeReport now = report.get();
        return now.drained() ? Optional.of("it is drained") : now.leaving() ? Optional.of("it is stopping") : Optional.empty();
    }
}
