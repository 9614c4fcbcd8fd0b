package io.lazuli.builder.work;

import io.lazuli.host.network.NetworkNamespace;
import io.lazuli.packing.BuiltFolder;
import io.lazuli.packing.Packed;
import io.lazuli.packing.PackingException;
import io.lazuli.packing.input.ListingPool;
import io.lazuli.packing.recipe.BuildPlan;
import io.lazuli.packing.recipe.Language;
import io.lazuli.packing.recipe.ToolchainNeed;
import io.lazuli.spec.agent.Exits;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Builds a package by a recipe or a command, with the node's own toolchains. */
public final class NodeBuild {

    private static final int NOT_FOUND_CODE = 127;

    private final Workspace workspace;
    private final boolean sandboxed;
    private final NodeShell shell;

    NodeBuild(Workspace workspace) {
        this.workspace = workspace;
        this.sandboxed = workspace.job().tenancy().sandbox() || workspace.job().tenancy().network();
        this.shell = new NodeShell(workspace.host(), workspace.key(), sandboxed, workspace.processes());
    }

    /** The package's file goes with the workspace. */
    public static Packed run(Workspace workspace, BuildPlan plan) throws IOException, PackingException, InterruptedException {
        NodeBuild build = new NodeBuild(workspace);
        List<String> toolchains = new ArrayList<>();
        for (Language language : ToolchainNeed.languagesOf(plan.needs())) {
            toolchains.add(build.require(language, plan));
        }
        if (!toolchains.isEmpty()) {
            workspace.say("Using the node's " + String.join(" and ", toolchains) + ".");
        }
        build.runScript(plan.script(), toolchains);
        return pack(workspace, plan);
    }

    /** Packs what the plan's script has left in the source. */
    public static Packed pack(Workspace workspace, BuildPlan plan) throws IOException, PackingException, InterruptedException {
        workspace.reclaim(workspace.source());
        ListingPool.Account account = ListingPool.SHARED.open(workspace.tenant());
        try (account) {
            return BuiltFolder.pack(workspace.source(), plan.output(), workspace.newDirectory("package"));
        }
    }

    /** Returns the language with the versions that the node has. */
    private String require(Language language, BuildPlan plan) throws IOException, InterruptedException {
        List<String> found = shell.versions(language, workspace.newDirectory("probe"));
        for (ToolchainNeed need : plan.needs()) {
            if (need.language() == language && found.stream().noneMatch(need::accepts)) {
                throw new BuildFailure("the application needs " + need.describe() + ", but the node has "
                        + (found.isEmpty() ? "none" : String.join(", ", found)) + sandboxHint()
                        + "; install it on the compute nodes, or name an image with 'lazuli toolchain add " + language.word()
                        + " VERSION IMAGE'");
            }
        }
        warnOfPreferred(workspace, plan, language, found);
        return language.title() + " " + String.join(", ", found);
    }

    /** Logs each version of the language that the source prefers, and that the toolchain lacks. */
    public static void warnOfPreferred(Workspace workspace, BuildPlan plan, Language language, List<String> found) {
        plan.preferred().stream().filter(wish -> wish.language() == language && found.stream().noneMatch(wish::accepts))
                .forEach(wish -> workspace.say("lazuli: warning: the source asks for " + wish.describe() + ", but is built with "
                        + language.title() + " " + String.join(", ", found) + "; see 'lazuli toolchain --help'"));
    }

    /** @param toolchains what others have cached is dropped, because it may have compiled code */
    void runScript(String script, List<String> toolchains) throws IOException, InterruptedException {
        BuildJob job = workspace.job();
        NodeShell.Directories directories = new NodeShell.Directories(workspace.source(),
                workspace.cache((sandboxed ? "sandbox " : "node ") + toolchains), workspace.newDirectory("run"));
        Optional<NetworkNamespace> network = job.tenancy().network() ? Optional.of(workspace.network()) : Optional.empty();
        int exitCode =
                shell.run(script, directories, network, workspace.variables(), !job.secretValues().isEmpty(), workspace::say);
        if (exitCode != 0) {
            throw new BuildFailure("its script " + Exits.describe(exitCode)
                    + (exitCode == NOT_FOUND_CODE ? "; a program was not found" + sandboxHint() : ""));
        }
    }

    private String sandboxHint() {
        return sandboxed ? " in its sandbox, which shows only /usr and lazuli.host.sandbox.read-only" : "";
    }
}
