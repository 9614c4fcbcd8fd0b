package io.lazuli.spec.conf;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.role.delivery.QueueOptions;
import io.lazuli.spec.role.WatchedBlobs;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QueueConfTest {

    @Test
    void keysAreReadAndHaveDefaults() throws InvalidPackageException {
        assertEquals(new QueueOptions("mail", 16, 5, false, 1_000, 30_000), parse("roles.mail.kind = queue"));
        assertEquals(new QueueOptions("out", 2, 3, true, 0, 60_000), parse("""
                roles.a { kind = queue, queue = out, concurrency = 2, max-attempts = 3, encoding = base64
                          retry-delay = 0, visibility-timeout = 1 m }"""));
    }

    @Test
    void aRoleWithBlobsHasAQueueOfItsOwnInEachDeployment() throws InvalidPackageException {
        QueueOptions options = parse("roles.a { kind = queue, blobs = \"site-*/a b/\", scale.min = 0 }");
        assertEquals(new WatchedBlobs("site-*", "a b/"), WatchedBlobs.parse(options.blobs()));
        // The name is stored nowhere, so it must never change.
        assertEquals("blobs-shop-a-c0099029", options.of("shop", "a").name());
        assertNotEquals(options.of("a-b", "c").name(), options.of("a", "b-c").name());
        for (int length = 1; length <= 63; length++) {
            String deployment = "d".repeat(length) + "--d";
            assertNotEquals(options.of(deployment, "one").name(), options.of(deployment, "two").name());
        }
    }

    @Test
    void aPatternMatchesAsItsRegularExpressionDoes() {
        Random random = new Random(1);
        for (int i = 0; i < 5_000; i++) {
            String pattern = text(random, "ab*");
            String name = text(random, "ab");
            assertEquals(name.matches(pattern.replace("*", ".*")), new WatchedBlobs(pattern, "").matches(name), pattern + name);
        }
        assertFalse(WatchedBlobs.parse("*").matches("$logs"));
    }

    private static String text(Random random, String letters) {
        return random.ints(1 + random.nextInt(6), 0, letters.length()).mapToObj(at -> letters.substring(at, at + 1))
                .collect(Collectors.joining());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            roles.a { kind = queue }                       | name does not fit
            roles.mail { kind = queue, queue = Mail }      | 3 to 56 characters
            roles.mail { kind = queue, concurrency = 0 }   | concurrency
            roles.mail { kind = queue, encoding = utf-16 } | text, base64
            roles.mail { kind = queue, command = [sh] }    | queue role
            roles.mail { kind = worker, queue = mail }     | only for kind = queue
            roles.a { kind = queue, blobs = in-, queue = mail }       | cannot be set together with 'queue'
            roles.a { kind = entity, blobs = inbox, queue = mail }    | only for kind = queue
            roles.a { kind = queue, blobs = inbox, encoding = base64 } | not for a role with 'blobs'
            roles.a { kind = queue, blobs = /in }                     | must be CONTAINER or CONTAINER/PREFIX
            roles.a { kind = queue, blobs = Inbox/a }                 | not 'Inbox'
            roles.a { kind = queue, blobs = "inbox/*.png" }           | Let the handler choose
            roles.a { kind = queue, blobs = "inbox/{name}" }          | Let the handler choose
            roles.a { kind = queue, blobs = site-* }                  | quot
            """)
    void aMistakeIsRefusedWithItsCause(String conf, String cause) {
        String message = assertThrows(InvalidPackageException.class, () -> parse(conf)).getMessage();
        assertTrue(message.contains(cause), message);
    }

    private static QueueOptions parse(String conf) throws InvalidPackageException {
        return ServiceConf.parse(conf, new ServiceConf.DefaultCode(Optional.of("sample.Mail"), false))
                .roles().getFirst().options().queue();
    }
}
