package io.lazuli.fabric;

import static io.lazuli.fabric.api.ImageSamples.roles;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.fabric.api.FabricException;
import io.lazuli.fabric.api.ImageSamples;
import io.lazuli.fabric.api.Overrides;
import io.lazuli.fabric.api.Samples;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.spec.agent.ImageSupport;
import io.lazuli.spec.agent.NodeCapacity;
import io.lazuli.spec.agent.NodeReport;
import io.lazuli.spec.role.RoleSpec;
import io.lazuli.spec.role.VolumeMount;
import io.lazuli.spec.web.CatalogId;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ImageAdmissionTest {

    private static final String WEB = "web { kind = web, image = a, port = 80 }\n";
    private static final String SHOP = WEB + "db { kind = worker, image = a, volumes.data.path = /data }\n";

    @Test
    void anImageThatNoNodeCanRunReplacesNothing() {
        assertEquals(List.of("no node can run the image of role 'web'; node-1: install runc"),
                ImagePreflight.judge(node(ImageSamples.WITHOUT_RUNC), version(WEB), List.of()));
        assertEquals(List.of("an image that changes its user will fail; node-1: install uidmap"),
                ImagePreflight.judge(node(ImageSamples.WITHOUT_IDS), version(SHOP), List.of()));
        assertThrows(FabricException.class,
                () -> ImagePreflight.judge(node(ImageSamples.ABLE), version(WEB + "web.image = c"), version(WEB)));
    }

    @Test
    void aStagedVersionMayShareAnUnchangedDatabaseThatNoJobStops() {
        VolumeAdmission.checkStaging(version(SHOP), version(SHOP + "web.image = b"));
        for (String more : List.of("db.image = b", "job { kind = job, image = a, volumes-of = db }, web.depends-on = job")) {
            assertThrows(FabricException.class, () -> VolumeAdmission.checkStaging(version(SHOP), version(SHOP + more)));
        }
    }

    @Test
    void aFirstVolumeNeedsNoSandboxAndIsAnnounced() {
        List<RoleSpec> next = version(WEB + "web.volumes.data.path = /data");
        VolumeAdmission.requireSandbox(next, "default", false);
        assertTrue(VolumeAdmission.warnings(version(WEB), next).getFirst().contains("--no-volume web.data"));
    }

    @Test
    void aRollbackFindsItsVolumeWithinThatOfTheLaterImage() {
        Overrides kept = new KeptVolumes(version(WEB + "web.image = e"), version(WEB + "web.image = d"), List.of())
                .keeping();
        assertEquals(List.of("db", "db-data"),
                roles(WEB + "web.image = d", kept.keys())[0].ownVolumes().stream().map(VolumeMount::name).toList());
    }

    @Test
    void imagesAndTheirKeysWaitForTheirFormatLevel() {
        assertEquals(FormatLevel.IMAGES, new DeployablePackage("", version(WEB), Overrides.NONE).formatLevel());
        assertEquals(FormatLevel.IMAGES,
                new DeployablePackage("", List.of(), Overrides.ofKeys(Map.of("web", Map.of("depends-on", "")))).formatLevel());
    }

    private static List<RoleSpec> version(String conf) {
        return List.of(roles(conf));
    }

    private static List<NodeReport> node(ImageSupport images) {
        return List.of(new NodeReport(
                Samples.node(1), "", 1, 1, List.of(), false, false, "", NodeCapacity.UNKNOWN, CatalogId.UNKNOWN, "", images));
    }
}
