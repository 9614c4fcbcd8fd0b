package io.lazuli.host.container;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.host.StartFailure;
import io.lazuli.host.ids.IdSpace;
import io.lazuli.testsupport.TestSeed;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class ImageUserTest {

    private static final String PASSWD = "# comment\nroot:x:0:0::/root:\napp:x:101:102::/home/app:/bin/sh\n";
    private static final String GROUP = "mail:x:8:other,app\nbig:x:70000:app\nstaff:x:50:\n";

    @Test
    void usersResolveAsInDocker() {
        ImageUser app = new ImageUser(101, 102, List.of(102, 8), "/home/app");
        Map.of("", new ImageUser(0, 0, List.of(0), "/root"), "app", app, "101", app, "5", new ImageUser(5, 0, List.of(0), "/"),
                "app:staff", new ImageUser(101, 50, List.of(50), "/home/app"), "5:6", new ImageUser(5, 6, List.of(6), "/"))
                .forEach((name, user) -> assertEquals(user, ImageUser.of(name, PASSWD, GROUP)));
        List.of("nobody", "app:none", "65536", "-1", "app:big")
                .forEach(name -> assertThrows(StartFailure.class, () -> ImageUser.of(name, PASSWD, GROUP)));
    }

    @Test
    void anyFilesGiveIdsOfTheRangeOrARemedy() {
        Random random = new Random(TestSeed.get());
        List<String> parts = List.of(":", ":", ":", "\n", "app", "0", "7", "99999999999", ",", "\napp:x:1:");
        for (int round = 0; round < 1_000; round++) {
            String file = random.ints(20, 0, parts.size()).mapToObj(parts::get).collect(Collectors.joining());
            try {
                ImageUser user = ImageUser.of("app", file, file);
                assertTrue(Math.max(user.uid(), Collections.max(user.groups())) < IdSpace.IMAGE_IDS, file);
            } catch (StartFailure e) {
                assertTrue(e.getMessage().contains("set 'user'"), file);
            }
        }
    }
}
