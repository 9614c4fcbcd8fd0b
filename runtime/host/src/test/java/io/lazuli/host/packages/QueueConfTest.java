package io.lazuli.host.packages;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.role.delivery.QueueOptions;
import java.util.Optional;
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

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            roles.a { kind = queue }                       | name does not fit
            roles.mail { kind = queue, queue = Mail }      | 3 to 56 characters
            roles.mail { kind = queue, concurrency = 0 }   | concurrency
            roles.mail { kind = queue, encoding = utf-16 } | text, base64
            roles.mail { kind = queue, command = [sh] }    | queue role
            roles.mail { kind = worker, queue = mail }     | only for kind = queue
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
