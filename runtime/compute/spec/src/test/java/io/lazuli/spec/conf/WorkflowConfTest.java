package io.lazuli.spec.conf;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.spec.role.RoleOptions;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WorkflowConfTest {

    @Test
    void onlyAWorkflowRoleHasANumberOfStepsAndItHasItsOwnHeap() throws InvalidPackageException {
        assertEquals(RoleOptions.NONE.withOwnHeap().with("maxSteps", 64), options("kind = workflow"));
        assertEquals(3, options("kind = workflow, concurrency = 3").maxSteps());
        assertEquals(0, options("kind = queue, concurrency = 3").maxSteps());
    }

    @Test
    void onlyAWorkflowRoleCanHoldOnAnExceptionAndOnlyIfItSaysSo() throws InvalidPackageException {
        assertTrue(options("kind = workflow, hold-on-exception = true").holdsOnException());
        assertEquals(options("kind = workflow"), options("kind = workflow, hold-on-exception = false"));
        assertTrue(assertThrows(InvalidPackageException.class, () -> options("kind = queue, hold-on-exception = true"))
                .getMessage().contains("is only for kind = workflow"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"concurrency = 1001 | 1000", "heartbeat = 5 s | not for kind = workflow",
        "command = [sh] | or a workflow", "max-attempts = 3 | only for kind = queue",
        "hold-on-exception = always | must be true or false"})
    void aKeyThatDoesNotFitAWorkflowIsRefused(String key, String cause) {
        InvalidPackageException refusal = assertThrows(InvalidPackageException.class, () -> options("kind = workflow, " + key));
        assertTrue(refusal.getMessage().contains(cause), refusal.getMessage());
    }

    private static RoleOptions options(String keys) throws InvalidPackageException {
        ServiceConf.DefaultCode code = new ServiceConf.DefaultCode(Optional.of("sample.Order"), false);
        return ServiceConf.parse("roles.order { " + keys + " }", code).roles().getFirst().options();
    }
}
