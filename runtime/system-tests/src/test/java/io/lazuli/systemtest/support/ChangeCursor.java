package io.lazuli.systemtest.support;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.testing.Cloud;
import io.lazuli.testing.Output;
import java.util.List;

/** A place among the changes of a container, as {@code lazuli blob changes} names it. */
public record ChangeCursor(String address, String text) {

    public static ChangeCursor now(Cloud cloud, String address) {
        return new ChangeCursor(address, cloud.command("blob", "changes", address, "--json").json().path("cursor").asText());
    }

    /** Each change since then as its kind, a blank and its name. They must fit into one answer. */
    public List<String> changesIn(Cloud cloud) {
        return cloud.command("blob", "changes", address, "--json", "--cursor=" + text).json().path("changes").valueStream()
                .map(change -> change.path("kind").asText() + " " + change.path("name").asText()).toList();
    }

    public void assertIsOfOtherHistoryIn(Cloud cloud) {
        Output refused = cloud.run("blob", "changes", address, "--cursor=" + text);
        assertTrue(refused.status() != 0 && refused.error().contains("(CursorOfOtherHistory)"), refused::toString);
    }
}
