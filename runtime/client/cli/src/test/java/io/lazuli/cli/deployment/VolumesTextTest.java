package io.lazuli.cli.deployment;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.api.fabric.Deployment;
import io.lazuli.api.fabric.Deployment.DeclaredVolume;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class VolumesTextTest {

    private static final List<DeclaredVolume> DATA = List.of(new DeclaredVolume("data", "data", 1L << 30));
    private static final String OF_TWO = "Volume 'data' of web keeps data/, up to 1.0 GiB for each of its 2 instances.";
    private static final String SNAPSHOTS = "The cloud takes snapshots by itself; 'lazuli volume show shop' lists them.";
    private static final String NOT_SHARED = "Instances share nothing: each has its own volume.";

    @Test
    void theFirstTimeThatSeveralInstancesHaveAVolumeIsNews() {
        assertEquals(List.of(OF_TWO, SNAPSHOTS, NOT_SHARED), VolumesText.news(Optional.empty(), shop(2, DATA)));
        assertEquals(List.of(OF_TWO, SNAPSHOTS, NOT_SHARED), VolumesText.news(Optional.of(shop(2, null)), shop(2, DATA)));
        assertEquals(List.of(OF_TWO, NOT_SHARED), VolumesText.news(Optional.of(shop(1, DATA)), shop(2, DATA)));
    }

    @Test
    void aNewVolumeOfOneInstanceIsNamedWithoutTheNote() {
        assertEquals(List.of("Volume 'data' of web keeps data/, up to 1.0 GiB.", SNAPSHOTS),
                VolumesText.news(Optional.of(shop(1, null)), shop(1, DATA)));
    }

    @Test
    void whatWasSoBeforeIsNotToldAgain() {
        assertEquals(List.of(), VolumesText.news(Optional.of(shop(2, DATA)), shop(3, DATA)));
        assertEquals(List.of(), VolumesText.news(Optional.of(shop(2, DATA)), shop(1, DATA)));
        assertEquals(List.of(), VolumesText.news(Optional.of(shop(1, null)), shop(2, null)));
    }

    private static Deployment shop(int instances, List<DeclaredVolume> volumes) {
        return new Deployment("shop", "", 0, false, List.of(
                new Deployment.Role("web", "web", instances, 0, null, null, null, null, null, null, volumes, null, null)),
                null, null, null, null, null);
    }
}
