package io.lazuli.entity;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.spec.web.WebRoleInfo;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GatewayCommandsTest {

    private static final WebRoleInfo CART =
            new WebRoleInfo("shop", "cart", List.of(), "", false, List.of(), true, List.of("Add"));

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            /cart/%C3%A4+/b | {"count": [1], "type": "Add"}     | ä+/b
            /cart/k         | {"type": "Secret"}                |
            /cart/k         | {"type": "Add", "type": "Secret"} |
            /cart/k         | {"type": "Add"} {}                |
            /cart/k         | {"type": "Add"                    |
            /cart/k?x=1     | {"type": "Add"}                   |
            /cart/%E4       | {"type": "Add"}                   |
            /cart/%4        | {"type": "Add"}                   |
            /cart/          | {"type": "Add"}                   |
            /other/k        | {"type": "Add"}                   |
            """)
    void onlyPlainAndAllowedCommandsTakeTheShortcut(String target, String command, String key) {
        assertEquals(Optional.ofNullable(key), keyOf(target, command));
    }

    @Test
    void theNodeKeepsNoLongNamesOfStrangers() {
        assertEquals(Optional.empty(), keyOf("/cart/k", "{\"type\": \"Add\", \"" + "n".repeat(200) + "\": 1}"));
    }

    private static Optional<String> keyOf(String target, String command) {
        return GatewayCommands.allowedKey(CART, target, command.getBytes(StandardCharsets.UTF_8));
    }
}
