package io.lazuli.host.exit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.host.exit.ExitingJvm.Plan;
import io.lazuli.host.packages.RoleJarBuilder;
import io.lazuli.testsupport.Area;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Who is blamed for the end of a process, with real processes that end. */
@Tag(Area.ROLES)
class ExitWatchTest {

    private static final long PATIENCE_SECONDS = 120;
    private static final int ROLES_STATUS = 7;

    @TempDir
    static Path shared;

    private static Path jar;

    @TempDir
    Path directory;

    @BeforeAll
    static void buildRoles() throws IOException {
        RoleJarBuilder builder = new RoleJarBuilder();
        role(builder, "Direct", "System.exit(7);");
        role(builder, "ByRuntime", "Runtime.getRuntime().exit(7);");
        role(builder, "OnThreadOfItsOwn", "new Thread(() -> System.exit(7)).start();");
        role(builder, "ByReference",
                "java.util.concurrent.CompletableFuture.supplyAsync(() -> 7).thenAcceptAsync(System::exit);");
        role(builder, "OnManyThreads", "for (int i = 0; i < 9; i++) new Thread(() -> System.exit(7)).start();");
        role(builder, "Halting", "Runtime.getRuntime().halt(7);");
        role(builder, "Steady", "");
        jar = builder.write(shared.resolve("roles.jar"));
    }

    private static void role(RoleJarBuilder builder, String name, String run) {
        builder.source("t." + name,
                "package t; public class " + name + " implements Runnable { public void run() { " + run + " } }");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Direct", "ByRuntime", "OnThreadOfItsOwn", "ByReference", "OnManyThreads"})
    void theInstanceWhoseCodeCallsExitIsReportedOnceBeforeTheProcessEnds(String role) throws Exception {
        Process process = start(role, Plan.WAIT);
        assertEquals(List.of(ExitingJvm.REPORTED + "shop/cart/2 of generation 7 has ended node-1"), reports(process));
        assertEquals(ROLES_STATUS, process.exitValue());
    }

    @Test
    void theProcessItselfMayExitWithoutBlamingAnInstance() throws Exception {
        Process process = start("Steady", Plan.EXIT);
        assertEquals(List.of(), reports(process));
        assertEquals(ExitingJvm.OWN_STATUS, process.exitValue());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aProcessThatIsKilledBlamesNobody(boolean forcibly) throws Exception {
        Process process = start("Steady", Plan.WAIT);
        assertEquals(ExitingJvm.READY, process.inputReader().readLine());
        // By its handle, which leaves its output open.
        assertTrue(forcibly ? process.toHandle().destroyForcibly() : process.toHandle().destroy());
        assertEquals(List.of(), reports(process));
    }

    @Test
    void anInstanceThatCallsExitWhileTheProcessEndsAnywayIsNotBlamed() throws Exception {
        Process process = start("Direct", Plan.LET_THE_ROLE_EXIT_AT_THE_END);
        assertEquals(ExitingJvm.READY, process.inputReader().readLine());
        assertTrue(process.toHandle().destroy());
        assertEquals(List.of(), reports(process));
    }

    /** Nothing can notice it: the process is gone at once. */
    @Test
    void haltBlamesNobody() throws Exception {
        Process process = start("Halting", Plan.WAIT);
        assertEquals(List.of(), reports(process));
        assertEquals(ROLES_STATUS, process.exitValue());
    }

    private Process start(String role, Plan plan) throws IOException {
        return new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-XX:TieredStopAtLevel=1",
                "-cp", System.getProperty("java.class.path"), ExitingJvm.class.getName(),
                directory.toString(), jar.toString(), "t." + role, plan.name())
                .redirectError(ProcessBuilder.Redirect.INHERIT).start();
    }

    /** What has been reported when the process has ended. */
    private static List<String> reports(Process process) throws IOException, InterruptedException {
        try (BufferedReader output = process.inputReader()) {
            List<String> reports = output.lines().filter(line -> line.startsWith(ExitingJvm.REPORTED)).toList();
            assertTrue(process.waitFor(PATIENCE_SECONDS, TimeUnit.SECONDS));
            return reports;
        }
    }
}
