package io.lazuli.fabric;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.fabric.api.FabricException;
import io.lazuli.fabric.api.ImageSamples;
import io.lazuli.fabric.api.Overrides;
import io.lazuli.fabric.api.Samples;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.spec.conf.InvalidPackageException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ImageSettingsTest {

    @Test
    void anImageHasMoreSettingsThanOtherRolesOnceAllNodesKnowThat() throws InvalidPackageException {
        assertEquals(FormatLevel.IMAGES, withSettings(256).formatLevel());
        assertEquals(FormatLevel.COMPOSE, withSettings(512).formatLevel());
        assertTrue(assertThrows(FabricException.class, () -> withSettings(513)).getMessage().contains("at most 512 settings"));
    }

    private static DeployablePackage withSettings(int count) throws InvalidPackageException {
        Overrides given = new Overrides(
                IntStream.range(0, count).boxed().collect(Collectors.toMap(index -> "app.settings.K" + index, any -> "")), true);
        return DeployablePackage.of("shop", Samples.DIGEST,
                ImageSamples.description("app { kind = worker, image = a }").manifest(), given, Samples.settings());
    }
}
