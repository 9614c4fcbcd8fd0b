package io.lazuli.host.program;

import io.lazuli.host.RoleEnvironment;
import io.lazuli.host.packages.PackageCache;
import io.lazuli.host.packages.ProgramNeeds;
import io.lazuli.host.sandbox.Sandbox;
import io.lazuli.host.sandbox.Sandboxes;
import io.lazuli.kernel.NodeId;
import io.lazuli.spec.agent.ProgramSearch;
import io.lazuli.spec.conf.InvalidPackageException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Answers a {@link ProgramSearch} for one node. It starts no process. */
public record ProgramFinder(
        NodeId node, PackageCache packages, Sandboxes sandboxes, RoleEnvironment environment, Executor blocking) {

    private static final Logger LOG = LoggerFactory.getLogger(ProgramFinder.class);

    /** Returns at once. */
    public void answer(ProgramSearch.Request request) {
        switch (request) {
            case ProgramSearch.ReadNeeds read ->
                    packages.open(read.packageDigest()).thenAcceptAsync(jars -> read(read, jars.jar()), blocking)
                            .exceptionally(failure -> {
                                LOG.warn("Cannot fetch package {}: {}", read.packageDigest(), failure.toString());
                                return null;
                            });
            case ProgramSearch.FindMissing find -> blocking.execute(() -> find(find));
        }
    }

    private static void read(ProgramSearch.ReadNeeds request, Path jar) {
        try {
            request.replyTo().tell(ProgramNeeds.of(jar, request.programs()));
        } catch (IOException | InvalidPackageException e) {
            LOG.warn("Cannot tell which programs package {} needs: {}", request.packageDigest(), e.toString());
        }
    }

    private void find(ProgramSearch.FindMissing request) {
        try {
            Predicate<Path> visible = request.sandbox() ? sandboxes.shownFiles() : any -> true;
            Map<String, String> inherited = environment.ofProgram(System.getenv());
            String usual = Launch.searchPath(
                    request.sandbox() ? Map.of("PATH", Sandbox.searchPath(inherited, visible)) : inherited);
            request.replyTo().tell(new ProgramSearch.Missing(node, request.needs().stream().filter(need ->
                    !Executables.exists(need.program(), need.searchPath().isEmpty() ? usual : need.searchPath(), visible))
                    .toList()));
        } catch (IOException e) {
            LOG.warn("Cannot tell which programs a sandbox has: {}", e.toString());
        }
    }
}
