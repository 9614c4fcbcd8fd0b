package io.lazuli.cli.deployment;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.api.fabric.ConfigApi;
import io.lazuli.testsupport.TestSeed;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class EarlierValuesTest {

    private static final Map<String, Map<String, String>> WANTED = Map.of(
            "app", Map.of("URL", "db://$(secret:USER):$(secret:PASSWORD)@db"),
            "db", Map.of("PASSWORD_OF_DB", "$(secret:PASSWORD)"));

    private static ConfigApi.Setting plain(String role, String key, String value) {
        return new ConfigApi.Setting(role, key, "role", value, value == null, null);
    }

    private static ConfigApi.Setting secret(String role, String key, String name) {
        return new ConfigApi.Setting(role, key, "role", null, false, new ConfigApi.SecretUse(name, 1, 1));
    }

    @Test
    void aValueIsFoundInsideATextAndASettingOfItsOwnTellsItBest() {
        assertEquals(new EarlierValues(Map.of(), Map.of("USER", "ada", "PASSWORD", "a b"), Set.of()), EarlierValues.of(WANTED,
                List.of(plain("app", "URL", "db://ada:a%20b@db"), plain("*", "PASSWORD_OF_DB", "a b"))));
    }

    @Test
    void aSecretThatStandsForAVariableIsKeptAlsoIfTheVariableIsRenamed() {
        EarlierValues found = EarlierValues.of(WANTED, List.of(secret("db", "PASSWORD_OF_DB", "mine"),
                plain("app", "URL", "db://$(secret:LOGIN):$(secret:PASSWORD)@db"), secret("app", "LOGIN", "earlier")));
        assertEquals("mine", found.secrets().get("PASSWORD"));
        assertEquals("earlier", found.secrets().get("USER"));
    }

    @Test
    void aMaskedValueOneOfAnotherFormOrAReferenceWithoutItsSecretIsUnknown() {
        for (String value : new String[] {null, "other://ada:word@db", "db://$(secret:USER):$(secret:PASSWORD)@db"}) {
            assertEquals(new EarlierValues(Map.of(), Map.of(), Set.of("USER", "PASSWORD")),
                    EarlierValues.of(WANTED, List.of(plain("app", "URL", value))));
        }
    }

    @Test
    void thePartsOfAnyMatchGiveTheValueAgain() {
        Random random = new Random(TestSeed.get());
        List<String> pieces = List.of("a", ":", "@", "$(secret:", ")", "");
        for (int i = 0; i < 2_000; i++) {
            List<String> texts = random.ints(4).mapToObj(any -> random.ints(random.nextInt(3), 0, pieces.size())
                    .mapToObj(pieces::get).collect(Collectors.joining())).toList();
            String value = String.join("", texts);
            Map<String, String> parts = EarlierValues.match("a$(secret:A):$(secret:B)@", value);
            if (!parts.isEmpty()) {
                assertEquals(value, "a" + parts.get("A") + ":" + parts.get("B") + "@");
            }
            assertEquals(Map.of("A", value), EarlierValues.match("<$(secret:A)>", "<" + value + ">"));
        }
    }
}
