package io.lazuli.fabric.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.lazuli.api.backup.Item;
import io.lazuli.fabric.api.BuildOptions;
import io.lazuli.fabric.api.BuildOptions.Source;
import io.lazuli.fabric.api.BuildOptions.Variable;
import io.lazuli.fabric.api.BuildOrigin;
import io.lazuli.fabric.api.HistoryEntry;
import io.lazuli.fabric.api.HistoryEntry.Cause;
import io.lazuli.fabric.api.Overrides;
import io.lazuli.fabric.api.SavedDeployment;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class BuildOptionsJsonTest {

    private final SavedDeployment saved = new SavedDeployment(0,
            List.of(new HistoryEntry(1, Cause.DEPLOY, "ab", Overrides.NONE, List.of("id"), 0, HistoryEntry.Outcome.SUCCEEDED, "")
                    .withOrigin(new BuildOrigin(7, "c0ffee"))), List.of(), List.of(),
            new BuildOptions(true, "make", true, Map.of("MODE", new Variable(Source.VALUE, ""), "URL", Variable.OF_ROLES,
                    "NPM", new Variable(Source.SECRET, "npm"), "PASSWORD", new Variable(Source.VALUE, "hunter2"))), false,
            List.of());
    private final Item item = DeploymentJson.item("shop", Optional.of(saved));

    @Test
    void aBackupKeepsOptionsAndCommitsAndNamesTheSecretsOfBuilds() {
        DeploymentJson.keepFromReleasesWithoutBuilds(item);
        assertEquals(Optional.of(saved), DeploymentJson.saved(item, "id"));
        assertEquals("[\"npm\"]", item.properties().get(Item.SECRETS).toString());
    }

    @Test
    void aBackupKeepsANamedDockerfileWhichHasReplacedTheCommand() {
        BuildOptions named = saved.buildOptions().after(new BuildOptions.Edit(
                Optional.empty(), Optional.empty(), Optional.empty(), Map.of(), List.of(), Optional.of("docker/prod")));
        assertEquals(new BuildOptions(true, "", true, saved.buildOptions().variables(), "docker/prod"), named);
        BuildOptionsJson.write(item.properties(), item.secrets(), named);
        assertEquals(named, BuildOptions.NONE.after(BuildOptionsJson.read(item).asEdit()));
        assertEquals(saved.buildOptions(), named.after(new BuildOptions.Edit(
                Optional.empty(), Optional.of("make"), Optional.empty(), Map.of(), List.of())));
    }

    @Test
    void aValueThatWasLeftOutStaysMarked() {
        assertFalse(item.properties().toString().contains("hunter2"));
        item.secrets().removeAll();
        assertEquals(Variable.OF_ROLES, BuildOptionsJson.read(item).variables().get("PASSWORD"));
    }
}
