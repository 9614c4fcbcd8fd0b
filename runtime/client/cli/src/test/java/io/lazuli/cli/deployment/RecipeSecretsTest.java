package io.lazuli.cli.deployment;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.api.fabric.ConfigApi;
import io.lazuli.packing.recipe.GeneratedSecret;
import java.util.List;
import org.junit.jupiter.api.Test;

class RecipeSecretsTest {

    private static final List<GeneratedSecret> WANTED =
            List.of(new GeneratedSecret("KEY", List.of("MASTER_KEY"), "", 8, GeneratedSecret.Encoding.HEX));
    private static final List<ConfigApi.Setting> LIVE =
            List.of(new ConfigApi.Setting("web", "KEY", "deployment", null, true, null));

    @Test
    void aValueOfTheCommandGoesFirst() {
        Overrides plain = new Overrides(false);
        plain.settings().add("web.KEY=a.b=c");
        Overrides master = new Overrides(false);
        master.secrets().add("*.MASTER_KEY=name");

        assertEquals(WANTED, RecipeSecrets.missing(WANTED, new Overrides(false), List.of()));
        assertEquals(List.of(), RecipeSecrets.missing(WANTED, plain, List.of()));
        assertEquals(List.of(), RecipeSecrets.missing(WANTED, master, List.of()));
    }

    @Test
    void aValueOfTheDeploymentStaysUnlessTheCommandTakesItBack() {
        Overrides unset = new Overrides(false);
        unset.unset().add("*.settings.KEY");

        assertEquals(List.of(), RecipeSecrets.missing(WANTED, new Overrides(false), LIVE));
        assertEquals(WANTED, RecipeSecrets.missing(WANTED, unset, LIVE));
        assertEquals(WANTED, RecipeSecrets.missing(WANTED, new Overrides(true), LIVE));
    }
}
