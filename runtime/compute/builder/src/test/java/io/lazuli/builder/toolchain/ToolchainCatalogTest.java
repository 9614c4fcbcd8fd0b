package io.lazuli.builder.toolchain;

import static io.lazuli.kernel.Blocking.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.lazuli.api.ApiException;
import io.lazuli.api.build.ToolchainApi.InImage;
import io.lazuli.packing.recipe.Language;
import io.lazuli.packing.recipe.ToolchainNeed;
import io.lazuli.service.keys.Keyring;
import io.lazuli.testsupport.TestSeed;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ToolchainCatalogTest {

    private static final String STORED = """
            {"images":[{"language":"node","version":"22","image":"n22"},{"language":"python","version":"3.12","image":"p312"},\
            {"language":"python","version":"3.9","image":"p39"}]}""";

    private final ToolchainList list = ToolchainList.read(Optional.of(STORED));

    private static ToolchainNeed python(String range) {
        return new ToolchainNeed(Language.PYTHON, range, List.of(), range);
    }

    @Test
    void theHighestVersionThatMayFitTheFirstLanguageIsChosen() {
        assertEquals(Optional.of("p312"), list.choose(List.of(python("*"), ToolchainNeed.any(Language.NODE))));
        assertEquals(Optional.of("p39"), list.choose(List.of(python(">=3.8"), python("3.9.4"))));
        assertEquals(Optional.empty(), list.choose(List.of(python("3.11"))));
        assertEquals(Optional.empty(), list.choose(List.of()));
    }

    @Test
    void theStoredFormsStay() {
        assertEquals(STORED, list.with(new InImage("python", "3.12", "p312")).document());
        String mirrors = """
                {"mirrors":[{"kind":"npm","url":"http://m.example","needsCredentials":true,"sealedCredentials":"x"}]}""";
        assertEquals(mirrors, MirrorList.read(Optional.of(mirrors)).document());
    }

    @Test
    void oddEntriesAreRefused() {
        for (InImage odd : List.of(new InImage("cobol", "1", "c"), new InImage("node", "22.x", "n"),
                new InImage("node", "99999999999", "n"), new InImage("node", "22", "./a.tar"), new InImage("node", "22", null))) {
            assertThrows(ApiException.class, () -> list.with(odd), odd::toString);
        }
    }

    @Test
    void anyPasswordIsKeptExactlyOrRefusedAndNeverShown() {
        Random random = new Random(TestSeed.get());
        List<String> parts = List.of("a", "7", "%40", "%", "@", "/", ":", "#", "?", " ", "$1", "\\", "\n", "é", "[", "'");
        for (int round = 0; round < 2_000; round++) {
            StringBuilder password = new StringBuilder("sesame");
            random.ints(random.nextInt(4), 0, parts.size()).forEach(part -> password.insert(0, parts.get(part)));
            String text = "https://ada:" + password + "@mirror.example:8443/npm/";
            try {
                MirrorUrl url = MirrorUrl.parse(text);
                assertEquals("https://mirror.example:8443/npm/", url.toString());
                assertEquals(text, url.withCredentials().toString());
            } catch (ApiException e) {
                assertFalse(e.getMessage().contains("sesame") || password.toString().matches("(\\w|%40)+"), text);
            }
        }
    }

    @Test
    void aCloudWithoutAMasterKeyTakesOnlyMirrorsWithoutPasswords() {
        ToolchainCatalog catalog = new ToolchainCatalog(null, Keyring.NONE);
        assertEquals("none", await(catalog.seal("npm", MirrorUrl.parse("http://m.example"))).shown().credentials());
        assertThrows(ApiException.class, () -> await(catalog.seal("npm", MirrorUrl.parse("http://a:b@m.example"))));
    }

    @Test
    void aRestoreWithoutSecretsKeepsAPasswordOnlyForTheSameUrl() {
        MirrorList.Entry entry = new MirrorList.Entry("npm", "http://one.example", true, "sealed");
        MirrorList own = new MirrorList(List.of(entry));
        List<MirrorList.Entry> elsewhere = List.of(new MirrorList.Entry("npm", "http://two.example", true, ""));

        assertEquals(own, own.restored(List.of(entry.withSealedCredentials("")), true));
        assertEquals(own, own.restored(elsewhere, false));
        assertEquals("missing", own.restored(elsewhere, true).shown().mirrors().getFirst().credentials());
    }
}
