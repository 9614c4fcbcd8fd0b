package io.lazuli.fabric;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.fabric.api.HistoryEntry.Cause;
import io.lazuli.fabric.api.Overrides;
import io.lazuli.fabric.api.UpdatePolicy;
import io.lazuli.fabric.api.UpdateService.Change;
import io.lazuli.fabric.deployment.DeploymentState;
import io.lazuli.fabric.deployment.Version;
import io.lazuli.fabric.deployment.VersionSpec;
import io.lazuli.host.packages.RolePackage;
import io.lazuli.packing.Packed;
import io.lazuli.packing.Packer;
import io.lazuli.packing.ProcfileRules;
import io.lazuli.spec.conf.PackageManifest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProcfileCountsTest {

    @TempDir
    Path root;

    @Test
    void anIdleLineNeverStartsInSilenceWhenItLosesHerokusRules() throws Exception {
        Version idle = version(manifest(ProcfileRules.HEROKU));
        PackageManifest plain = manifest(ProcfileRules.PLAIN);
        Overrides kept = ProcfileCounts.kept(idle, plain, Cause.DEPLOY, change(false));
        assertEquals(Map.of("seed", 0), kept.counts());
        VersionSpec next = new VersionSpec("b", List.of(version(plain).roles().getFirst().withInstances(0)), kept);
        assertEquals(List.of("role 'seed' was idle under Heroku's rules, and stays so without them; 'lazuli scale a seed=1'"
                + " starts it"), ProcfileCounts.warnings("a", idle.spec(), next));

        assertEquals(Map.of(), ProcfileCounts.kept(idle, plain, Cause.DEPLOY, change(true)).counts());
        assertEquals(List.of("role 'seed' was idle under Heroku's rules, and starts without them; 'lazuli scale a seed=0'"
                + " stops it"), ProcfileCounts.warnings("a", idle.spec(), version(plain).spec()));
    }

    @Test
    void aPlainProcfileKeepsItsMeaning() throws Exception {
        PackageManifest plain = manifest(ProcfileRules.PLAIN);
        for (Version current : List.of(DeploymentState.absent("a").current(), version(plain))) {
            assertEquals(Map.of(), ProcfileCounts.kept(current, plain, Cause.DEPLOY, change(false)).counts());
            assertEquals(List.of(), ProcfileCounts.warnings("a", current.spec(), version(plain).spec()));
        }
    }

    private PackageManifest manifest(ProcfileRules rules) throws Exception {
        Path app = Files.createDirectories(root.resolve("app"));
        Files.writeString(app.resolve("Procfile"), "seed: true");
        try (Packed packed = Packer.pack(app, root, rules)) {
            return RolePackage.read(packed.file());
        }
    }

    private static Version version(PackageManifest manifest) {
        return new Version(1, "a", RoleValues.roles(manifest, Overrides.NONE), Overrides.NONE, 1, Map.of(), Map.of());
    }

    private static Change change(boolean reset) {
        return new Change("", Overrides.NONE, Set.of(), reset, UpdatePolicy.DEFAULT);
    }
}
