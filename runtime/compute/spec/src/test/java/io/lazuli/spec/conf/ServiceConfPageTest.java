package io.lazuli.spec.conf;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.kernel.config.Quantity;
import io.lazuli.spec.role.RoleManifest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The manual's page of {@code service.conf} says what the {@link RoleKeyTable} says. */
class ServiceConfPageTest {

    private static final Path PAGE = Path.of("../../docs/reference/service-conf.md");

    private final String markdown = ServiceConfPage.markdown();

    @Test
    void thePageIsCurrent() throws IOException {
        if (System.getProperty("lazuli.golden", "").equals("write")) {
            Files.writeString(PAGE, markdown);
        }
        assertTrue(markdown.equals(Files.readString(PAGE)), "service-conf.md is stale; this writes it: " + ServiceConfPage.WRITE);
    }

    @Test
    void everyKeyThatCanBeSetByHandHasOneRow() {
        for (String key : RoleKeys.SETTABLE) {
            assertEquals(1, markdown.lines().filter(line -> line.startsWith("| `" + key + "` |"))
                    .filter(line -> line.split("\\|").length == 5).count(), key);
        }
    }

    @Test
    void theExampleIsValid() throws InvalidPackageException {
        PackageManifest manifest =
                ServiceConf.parse(ServiceConfPage.EXAMPLE, new ServiceConf.DefaultCode(Optional.empty(), false));
        assertEquals(List.of("mail", "migrate", "web"), manifest.roles().stream().map(RoleManifest::name).toList());
    }

    @Test
    void amountsHaveTheLargestUnitThatNeedsNoFraction() {
        assertEquals(List.of("0", "100 ms", "90 s", "1 day", "30 days"), Stream.of(0L, 100L, 90_000L, 86_400_000L, 2_592_000_000L)
                .map(millis -> ServiceConfPage.amount(Quantity.DURATION, millis)).toList());
        assertEquals(List.of("1 byte", "1,536 KiB", "64 GiB"),
                Stream.of(1L, 3L << 19, 64L << 30).map(bytes -> ServiceConfPage.amount(Quantity.SIZE, bytes)).toList());
    }
}
