package io.lazuli.systemtest.access;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.AppenderBase;
import io.lazuli.role.RoleContext;
import io.lazuli.role.WorkerRole;
import io.lazuli.testing.Await;
import io.lazuli.testing.Output;
import io.lazuli.testing.TestCloud;
import io.lazuli.testsupport.Area;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.jar.JarOutputStream;
import java.util.zip.ZipEntry;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.slf4j.LoggerFactory;

/** The life of one secret in a cloud, whose roles print it. The steps share the cloud and build on each other. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Isolated("It reads the log and the processes of the whole JVM.")
@Tag(Area.ACCESS)
class SecretsTest {

    /** Every value of the secret begins with it. */
    private static final String KNOWN = "known" + UUID.randomUUID().toString().replace("-", "");
    /** A plain setting, which the search must find. */
    private static final String PLAIN = "plain" + UUID.randomUUID().toString().replace("-", "");
    private static final Map<String, String> PASSPHRASE = Map.of("LAZULI_BACKUP_PASSPHRASE", "a passphrase that is long");
    private static final String SERVICE = """
            roles.mail {
              kind = worker
              command = [sh, -c, "echo uses $DB of length ${#DB}; case $DB in *bad) exit 1;; esac; exec sleep 600"]
              required-settings = [DB]
            }
            roles.report { kind = job, class = "%s" }
            """.formatted(Report.class.getName());
    private static final String LOG_OF_MAIL = "/api/v1/deployments/shop/logs?instance=mail/0";
    private static final Queue<String> SAID = new ConcurrentLinkedQueue<>();
    private static final Logger LOG = (Logger) LoggerFactory.getLogger("io.lazuli");

    @TempDir
    static Path files;
    private static TestCloud cloud;
    private static Path jar;

    /** Prints its secret and fails with it. */
    public static final class Report implements WorkerRole {
        @Override
        public void run(RoleContext context) {
            String value = context.setting("ONCE");
            System.out.println("reversed " + new StringBuilder(value).reverse() + ", plain " + value);
            throw new IllegalStateException("refused " + value);
        }
    }

    @BeforeAll
    static void start() throws IOException {
        AppenderBase<ILoggingEvent> listener = new AppenderBase<>() {
            @Override
            protected void append(ILoggingEvent event) {
                SAID.add(event.getFormattedMessage() + ThrowableProxyUtil.asString(event.getThrowableProxy()));
            }
        };
        listener.start();
        LOG.addAppender(listener);
        LOG.setAdditive(false);
        LOG.setLevel(Level.DEBUG);
        cloud = TestCloud.start(1, "lazuli.store.max-groups = 1", "lazuli.fabric.accounts.report-interval = 100 ms");
        jar = files.resolve("shop.jar");
        String report = Report.class.getName().replace('.', '/') + ".class";
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar));
                InputStream code = Report.class.getClassLoader().getResourceAsStream(report)) {
            out.putNextEntry(new ZipEntry("META-INF/lazuli/service.conf"));
            out.write(SERVICE.getBytes(UTF_8));
            out.putNextEntry(new ZipEntry(report));
            code.transferTo(out);
        }
    }

    @AfterAll
    static void stop() {
        LOG.setLevel(null);
        LOG.setAdditive(true);
        LOG.detachAndStopAllAppenders();
        cloud.close();
    }

    /** Returns all that the command has printed. */
    private static String run(int status, String... arguments) {
        Output output = cloud.run(PASSPHRASE, arguments);
        String printed = output.text() + output.error();
        SAID.add(printed);
        assertEquals(status, output.status(), printed);
        return printed;
    }

    private static String set(int status, String value) throws IOException {
        Path file = Files.writeString(files.resolve("value"), value + "\n");
        return run(status, "secret", "set", "db", "--file", file.toString());
    }

    private static void assertHas(String part, String text) {
        assertTrue(text.replaceAll(" +", " ").contains(part), text);
    }

    private static void awaitUse(String value) {
        Await.until("mail has the value", () -> {
            String log = cloud.http("node-1", "GET", LOG_OF_MAIL, "").body();
            SAID.add(log);
            return log.contains("of length " + value.length());
        });
    }

    @Test
    @Order(1)
    void aDeployNamesOnlySecretsOfItsOwnProject() throws IOException {
        run(0, "project", "create", "other", "--no-sandbox");
        set(0, KNOWN);
        assertHas("project 'other' has no secret 'db'", run(1, "deploy", jar.toString(), "--project=other", "--secret=DB=db"));
        String token = cloud.command("token", "create", "theirs", "--role=owner", "--scope=project/other").text().strip();
        assertHas("has no secret 'db'", run(1, "secret", "show", "db", "--token", token));
        run(1, "secret", "show", "db", "--project=default", "--token", token);
        assertEquals(KNOWN, cloud.command("secret", "show", "db").text());
        run(1, "secret", "set", "db", KNOWN);
        run(0, "project", "rm", "other");
    }

    @Test
    @Order(2)
    void rolesGetTheirSettingsAndRepliesMaskThem() throws IOException {
        Path env = Files.writeString(files.resolve(".env"), "export COLOR=red # all\r\nTOKEN='" + PLAIN + "'\r\n");
        run(0, "deploy", jar.toString(), "--env-file", env.toString(), "--set=mail.COLOR=blue", "--secret=mail.DB=db");
        awaitUse(KNOWN);
        String config = run(0, "config", "shop");
        assertHas("mail COLOR role blue\nmail DB role [secret db, version 1]\nmail TOKEN deployment [hidden]\n"
                + "report COLOR deployment red\n", config);
        assertFalse(run(0, "diff", "shop", jar.toString(), "--set=TOKEN=new", "--json").contains(PLAIN));
        assertHas(PLAIN + " new", run(0, "diff", "shop", jar.toString(), "--set=TOKEN=new", "--reveal"));
        assertHas(PLAIN, run(0, "config", "shop", "--reveal"));
        assertHas("reversed " + new StringBuilder(KNOWN).reverse(), run(1, "run", "shop/report", "--secret=ONCE=db"));
        assertHas("used by shop", run(1, "secret", "rm", "db"));

        String token = cloud.command("token", "create", "one", "--role=operator", "--scope=deployment/shop").text().strip();
        assertHas("naming a secret needs", run(1, "set", "shop", "--secret=MORE=db", "--token", token));
    }

    @Test
    @Order(3)
    void aBadVersionIsUndoneOnceAndAGoodOneWaitsForTheUpdateUnderWay() throws IOException {
        assertHas("version 2 has failed", set(1, KNOWN + "bad"));
        assertHas("keeps an earlier value", set(1, KNOWN + "bad"));
        run(0, "set", "shop", "mail.COLOR=green", "--pause-after=1", "--min-ready=0");
        assertHas("as soon as it can be updated", set(0, KNOWN + "better"));
        run(0, "resume", "shop");
        awaitUse(KNOWN + "better");
        run(0, "resume", "shop");
        assertEquals(List.of("deploy", "secret", "set", "secret"),
                cloud.command("history", "shop", "--json").json().findValuesAsText("cause"));
    }

    @Test
    @Order(4)
    void aRollbackReturnsToTheEarlierValueAndSaysSo() {
        run(0, "stop", "shop");
        assertHas("has version 1 of the secret 'db', not the newest", run(0, "rollback", "shop", "--min-ready=0"));
        assertHas("shop (version 1)", run(0, "secret", "list"));
    }

    @Test
    @Order(5)
    void theValueIsInNoFileLogBundleOrBackup() {
        Path backup = files.resolve("backup");
        Path bundle = files.resolve("bundle.zip");
        run(0, "start", "shop");
        run(0, "backup", backup.toString());
        run(0, "support-bundle", bundle.toString());
        List.of("/events", "/audit", "/instances", "/deployments", "/deployments/shop/jobs", "/deployments/shop/history")
                .forEach(path -> SAID.add(cloud.admin().get(path).toString()));
        ProcessHandle.current().descendants().forEach(process -> SAID.add(process.info().commandLine().orElse("")));

        Traces secret = new Traces(KNOWN);
        for (Path place : List.of(cloud.data(), backup, bundle)) {
            assertEquals(List.of(), secret.in(place));
        }
        assertEquals(List.of(), SAID.stream().filter(secret::areIn).toList());
        assertNotEquals(List.of(), new Traces(PLAIN).in(cloud.data()), "the search reads the store");
        assertNotEquals(List.of(), new Traces("mail.secrets.DB").in(backup), "the search reads the backup");
        assertNotEquals(List.of(), new Traces("lazuli.store.max-groups").in(bundle), "the search reads the bundle");
    }

    @Test
    @Order(6)
    void aRestoreBringsTheValuesOnlyWithThePassphrase() {
        String backup = files.resolve("backup").toString();
        run(0, "rm", "shop");
        run(0, "secret", "rm", "db");
        run(0, "restore", backup, "--replace", "--without-secrets");
        assertHas("no value: db", run(1, "start", "shop"));
        run(0, "restore", backup, "--deployment=shop", "--replace");
        assertHas("the cloud has secret default/db", run(1, "restore", backup, "--secret=db", "--without-secrets"));
        assertHas("other/db", run(1, "restore", backup, "--secret=db", "--project=other", "--replace"));
        assertEquals(KNOWN, cloud.command("secret", "show", "db", "--at=1").text());
        assertHas("[secret db, version 1; the newest is 3]", run(0, "config", "shop"));
    }
}
