package io.lazuli.builder.control;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.api.build.ToolchainApi;
import io.lazuli.builder.toolchain.ToolchainChoice;
import io.lazuli.builder.toolchain.ToolchainList;
import io.lazuli.packing.recipe.Language;
import io.lazuli.packing.recipe.OfficialImages;
import io.lazuli.packing.recipe.ToolchainNeed;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ToolchainSelectionTest {

    private final List<ToolchainApi.InImage> listed = new ArrayList<>();
    private final List<BuildOffer> nodes = new ArrayList<>(List.of(node("", "20.1.0")));
    private List<ToolchainNeed> tools = List.of();
    private boolean official = true;
    private String imageProblem = "";
    private int silentNodes;

    @Test
    void aListedImageGoesFirstThenANodeThenAnOfficialImage() {
        assertEquals(ToolchainChoice.ofOfficial("node:22"), select("22").choice());
        assertEquals(ToolchainChoice.NODE, select(">=18").choice());
        list("18");
        assertEquals(ToolchainChoice.listed("own:18"), select(">=18").choice());
    }

    @Test
    void aToolchainWithThePreferredVersionGoesBeforeAllOthers() {
        list("18");
        list("24");
        assertEquals(ToolchainChoice.listed("own:18"), select("*", "18").choice());
        assertEquals(new ToolchainSelection.Selected(ToolchainChoice.NODE, needs("*", "20")), select("*", "20"));
        assertEquals(ToolchainChoice.ofOfficial("node:22"), select("*", "22").choice());
    }

    @Test
    void theNeedsAloneCountIfThePreferredVersionCannotBeHad() {
        ToolchainSelection.Selected byNeeds = new ToolchainSelection.Selected(ToolchainChoice.NODE, needs("20"));
        assertEquals(byNeeds, select("20", "22"));
        assertEquals(ToolchainChoice.ofOfficial("node:24"), select("24", "22").choice());
        official = false;
        assertEquals(ToolchainChoice.NODE, select("*", "22").choice());
    }

    @Test
    void aPreferredVersionLeadsToNoImageThatNoNodeCanRun() {
        imageProblem = "it cannot run images";
        list("18");
        assertEquals(ToolchainChoice.NODE, select(">=20", "22").choice());
        assertEquals(ToolchainChoice.NODE, select("22").choice());
        assertTrue(selection().advice(needs("22")).contains("not built in node:22, because no node can build it"));
    }

    @Test
    void aNodeThatMayHaveTheToolsKeepsABuildFromAnImage() {
        silentNodes = 1;
        assertEquals(ToolchainChoice.NODE, select("22").choice());
        assertEquals(needs("*"), select("*", "22").ofNode());
        silentNodes = 0;
        for (BuildOffer absent : List.of(node("it is drained", "22.1.0"), new BuildOffer("b", "no disk", false, Map.of()),
                new BuildOffer("b", "", false, Map.of()))) {
            nodes.add(absent);
            assertEquals(ToolchainChoice.NODE, select("22").choice(), absent::toString);
            nodes.remove(absent);
        }
        nodes.add(node("it is drained", "20.1.0"));
        assertEquals(ToolchainChoice.ofOfficial("node:22"), select("22").choice());
    }

    @Test
    void whileTheyAreForbiddenTheRefusalNamesTheCommand() {
        official = false;

        assertEquals(ToolchainChoice.NODE, select("22").choice());
        assertEquals(". After 'lazuli toolchain official on' by the cloud's owner, it is built in node:22",
                selection().advice(needs("22")));
        assertEquals("", selection().advice(needs("22", "24")));
    }

    @Test
    void aNodeWithTheLanguageButWithoutTheRecipesToolLeavesTheBuildToTheOfficialImage() {
        tools = List.of(ToolchainNeed.any(OfficialImages.probed("composer").orElseThrow()));
        nodes.set(0, new BuildOffer("a", "", false, Map.of("node", List.of("26.1.0"), "composer", List.of())));
        assertEquals(ToolchainChoice.ofOfficial("node:26"), select("*").choice());

        official = false;
        assertEquals(new ToolchainSelection.Selected(ToolchainChoice.NODE, needs("*")), select("*"));

        official = true;
        nodes.add(new BuildOffer("b", "", false, Map.of("node", List.of("26.1.0"), "composer", List.of("1"))));
        assertEquals(List.of("b"), BuildPlacement.candidates(nodes, select("*").ofNode(), List.of(), List.of()));
    }

    private void list(String version) {
        listed.add(new ToolchainApi.InImage("node", version, "own:" + version));
    }

    private ToolchainSelection.Selected select(String needed, String... preferred) {
        return selection().select(needs(needed), Stream.concat(needs(needed).stream(), needs(preferred).stream()).toList());
    }

    private ToolchainSelection selection() {
        return new ToolchainSelection(new ToolchainList(listed, official), OfficialImages.of(path -> false), tools,
                method -> method == BuildNeeds.Method.NODE_TOOLCHAIN ? nodes : List.of(node(imageProblem)),
                nodes.size() + silentNodes);
    }

    private static List<ToolchainNeed> needs(String... ranges) {
        return Stream.of(ranges).map(range -> new ToolchainNeed(Language.NODE, range, List.of(), range)).toList();
    }

    private static BuildOffer node(String problem, String... versions) {
        return new BuildOffer("a", problem, false, Map.of("node", List.of(versions)));
    }
}
