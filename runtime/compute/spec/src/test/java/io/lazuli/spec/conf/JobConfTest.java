package io.lazuli.spec.conf;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.spec.role.JobOptions;
import io.lazuli.spec.role.RoleManifest;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JobConfTest {

    @Test
    void aJobHasItsOptionsAndNoInstances() throws InvalidPackageException {
        List<RoleManifest> roles = parse("""
                before-update = [c, a]
                roles.a { kind = job, schedule = " 0  3 * * * ", time-zone = europe/berlin
                          retries = 2, overlap = yes, timeout = 1 m }
                roles.b { kind = job }
                roles.c { kind = job, command = [sh] }
                """).roles();

        assertEquals(new JobOptions("0 3 * * *", "Europe/Berlin", 2, true, 60_000), roles.getFirst().options().job());
        assertEquals(JobOptions.DEFAULT, roles.get(1).options().job());
        assertEquals(List.of(2, 0, 1), roles.stream().map(role -> role.options().beforeUpdate()).toList());
        assertEquals(List.of(0, 0, 0), roles.stream().map(RoleManifest::instances).toList());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            roles.a { kind = job, schedule = "0 0 3 * * *" }   | five fields
            roles.a { kind = job, schedule = "0 24 * * *" }    | has '24' as its hour
            roles.a { kind = job, schedule = "*/90 * * * *" }  | a step is 1 to 60
            roles.a { kind = job, schedule = "0 0 30 2 *" }    | never due
            roles.a { kind = job, schedule = 0 3 * * * }       | double quotes
            roles.a { kind = job, time-zone = Berlin }         | such as Europe/Berlin
            roles.a { kind = job, instances = 2 }              | no instances
            roles.a { kind = job, isolation = node }           | process of its own
            roles.a { kind = job, before-update = true }       | belongs at the top
            roles.a { kind = worker, retries = 1 }             | only for kind = job
            roles.a { kind = worker }, before-update = [a]     | no role with kind = job
            roles.a { kind = job }, before-update = [a, a]     | twice
            """)
    void aMistakeIsRefusedWithItsCause(String conf, String cause) {
        String message = assertThrows(InvalidPackageException.class, () -> parse(conf)).getMessage();

        assertTrue(message.contains(cause), message);
    }

    private static PackageManifest parse(String conf) throws InvalidPackageException {
        return ServiceConf.parse(conf, new ServiceConf.DefaultCode(Optional.of("sample.Job"), false));
    }
}
