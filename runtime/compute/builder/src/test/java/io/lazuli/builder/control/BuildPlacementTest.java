package io.lazuli.builder.control;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.api.build.ToolchainApi;
import io.lazuli.builder.toolchain.ToolchainList;
import io.lazuli.packing.recipe.Language;
import io.lazuli.packing.recipe.ToolchainNeed;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class BuildPlacementTest {

    private static final List<ToolchainNeed> NODE_22 =
            List.of(new ToolchainNeed(Language.NODE, "22.x", List.of(), "22.x (package.json)"));
    private static final BuildOffer DRAINED = new BuildOffer("drained", "it is drained", false, Map.of());

    @Test
    void theToolchainDecidesThenTheCacheThenTheLoad() {
        CatalogFixture cloud = new CatalogFixture();
        BuildRecord last = cloud.run("red", "shop", "cached");
        cloud.queue("red", "other", "busy", "idle");
        List<BuildOffer> offers =
                List.of(with("old", "18.1.0"), DRAINED, with("busy", "22.1.0"), with("idle", "22.0.0"), with("cached", "22.3.1"));

        assertEquals(List.of("cached", "idle", "busy"),
                BuildPlacement.candidates(offers, NODE_22, List.of(last), cloud.catalog().unfinished()));
    }

    @Test
    void aRefusalNamesWhatThereIs() {
        ToolchainList images = new ToolchainList(List.of(new ToolchainApi.InImage("node", "20", "localhost/node:20")));

        assertEquals("the application needs Node.js 22.x (package.json), which the cloud lacks (a, b: Node.js 18.1.0; "
                + "c: no Node.js; drained: it is drained; toolchain images: Node.js 20). Ask for another version, install it on "
                + "a node, or name an image with 'lazuli toolchain add node VERSION IMAGE'",
                BuildPlacement.refusal(List.of(with("a", "18.1.0"), with("b", "18.1.0"), with("c"), DRAINED), NODE_22, images));
        assertEquals("no node can build it (drained: it is drained)", BuildPlacement.refusal(List.of(DRAINED), NODE_22, images));
    }

    private static BuildOffer with(String node, String... versions) {
        return new BuildOffer(node, "", false, Map.of("node", List.of(versions)));
    }
}
