package io.lazuli.systemtest.networks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.fabric.project.StoredProjects;
import io.lazuli.kernel.ports.PortTable;
import io.lazuli.service.Descriptor;
import io.lazuli.service.Service;
import io.lazuli.service.ServiceContext;
import io.lazuli.testing.TestCloud;
import io.lazuli.testsupport.Area;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The keys of ports, by the command line. No instance runs, so the machine need not be able to make networks. */
@Tag(Area.NETWORKS)
class PortKeysTest {

    @TempDir
    private static Path files;
    @AutoClose
    private static TestCloud cloud;
    private static volatile ServiceContext context;

    /** Lets the test store a project's network without the trial on the nodes. */
    private static final class Probe implements Service {

        @Override
        public Descriptor describe() {
            return Descriptor.named("probe");
        }

        @Override
        public void start(ServiceContext node) {
            context = node;
        }
    }

    @BeforeAll
    static void start() throws IOException {
        Files.writeString(Files.createDirectory(files.resolve("app")).resolve("service.conf"),
                "roles.web { kind = web, command = [sleep, \"600\"], instances = 0 }");
        cloud = TestCloud.startWith(() -> List.of(new Probe()), 1);
    }

    @Test
    void aPublicPortNeedsANetworkTheRangeAndAFreeNumber() {
        String publish = " --project red --key web.ports.ssh=22 --key web.publish.ssh=";
        command("project create red --no-sandbox");
        assertRefused("lazuli project set red --network", "deploy APP --name forge" + publish + 2222);
        giveNetwork("red");
        assertRefused("allows no public ports", "deploy APP --name forge" + publish + 2222);
        command("network public-ports 2222");
        String shown = command("deploy APP --name forge --private" + publish + 2222);
        assertTrue(shown.contains("web: http://web.forge.internal/ (private)"), shown);
        assertFalse(shown.contains("localhost"), shown);
        assertTrue(command("ps forge").contains("web: web.forge.internal:22 (ssh, public at port 2222"));

        assertRefused("deployment 'forge' has it", "deploy APP --name other" + publish + 2222);
        assertRefused("the nodes have it", "set forge" + publish + PortTable.ADMIN.number(context.config()));
        assertRefused("needs a project with its own network", "project move deployment/forge default");
        command("set forge --unset-key web.publish.ssh");
        command("deploy APP --name other" + publish + 2222);
        assertRefused("deployment 'other' has it", "rollback forge");
    }

    @Test
    void aGrantKeepsItsPortsForOneProjectAndComesBackFromABackup() {
        String publish = " --key web.ports.ssh=22 --key web.publish.ssh=";
        for (String project : List.of("mail", "games")) {
            command("project create " + project + " --no-sandbox");
            giveNetwork(project);
        }
        assertEquals("Public ports of mail: 2300-2309", command("network public-ports 2300-2309 --project mail").strip());
        assertRefused("granted to project 'mail'", "deploy APP --name chess --project games" + publish + 2301);
        assertRefused("'mail' has the grant of 2300-2309", "network public-ports 2309-2319 --project games");
        assertRefused("public-ports 2300-2309 2310 --project mail", "deploy APP --name imap --project mail" + publish + 2310);
        command("deploy APP --name imap --project mail" + publish + 2301);
        assertTrue(command("network mail").contains("2300-2309"));

        assertRefused("2301 of 'imap'", "network public-ports none --project mail");
        assertRefused("granted to project 'mail'", "project move deployment/imap games");
        command("backup GRANTS");
        command("rm imap --purge");
        command("network public-ports none --project mail");
        command("restore GRANTS --project mail --replace");
        assertTrue(command("ps imap").contains("public at port 2301"));
        assertTrue(command("network mail").contains("2300-2309"));
    }

    @Test
    void aRestoreKeepsTheKeysAndNeverLeadsToTheSharedNetwork() {
        command("project create blue --no-sandbox");
        giveNetwork("blue");
        command("deploy APP --name plain --project blue");
        command("deploy APP --name hidden --project blue --private");
        command("backup BACKUP");
        command("rm hidden");
        command("restore BACKUP --deployment hidden");
        assertTrue(command("ps hidden").contains("(private)"));

        command("rm hidden");
        command("rm plain");
        command("project set blue --no-network");
        assertRefused("lazuli project set blue --network", "restore BACKUP --deployment plain");
        assertRefused("lazuli project set blue --network", "restore BACKUP --deployment hidden");
    }

    private static void giveNetwork(String project) {
        context.require(StoredProjects.class).change(table -> table.changed(project, entry -> entry.withNetwork(true)))
                .toCompletableFuture().join();
    }

    private static String command(String line) {
        return cloud.command(words(line)).text();
    }

    private static void assertRefused(String cause, String line) {
        String error = cloud.run(words(line)).error();
        assertTrue(error.contains(cause), error);
    }

    /** A word in capitals is a folder. */
    private static String[] words(String line) {
        return Stream.of(line.split(" "))
                .map(word -> word.matches("[A-Z]+") ? files.resolve(word.toLowerCase(Locale.ROOT)).toString() : word)
                .toArray(String[]::new);
    }
}
