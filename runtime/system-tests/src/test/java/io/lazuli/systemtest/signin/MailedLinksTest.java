package io.lazuli.systemtest.signin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.api.identity.IssuerApi;
import io.lazuli.api.identity.MailApi;
import io.lazuli.api.identity.UserApi;
import io.lazuli.identity.credential.Totp;
import io.lazuli.systemtest.access.Traces;
import io.lazuli.testing.Await;
import io.lazuli.testing.Output;
import io.lazuli.testing.TestCloud;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.MailServer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Invitations and password resets by mail, from the command line to the issuer's pages. */
@Tag(Area.ACCOUNTS)
class MailedLinksTest {

    private static final String PASSWORD = IssuerTests.PASSWORD;
    private static final String NEW_PASSWORD = "seven herons wade upstream";
    private static final String SMTP_PASSWORD = "WhatTheMailServerWants";
    private static final String NODE = "node-1";

    @AutoClose
    private static TestCloud cloud;
    @AutoClose
    private static MailServer smtp;
    private static String url;

    @BeforeAll
    static void start() throws IOException {
        smtp = new MailServer();
        cloud = newCloud();
        url = cloud.admin().call(IssuerApi.ISSUER).url();
        IdentityBackupTest.typing(SMTP_PASSWORD, cloud, "mail", "set", "127.0.0.1", "--port", "" + smtp.port(), "--security",
                "none", "--user", "cloud", "--password-stdin", "--from", "cloud@example.org", "--from-name", "Müller & Söhne");
        new FormBrowser().open(url).shows("An administrator can").open("/signin/forgot").shows("not reset by mail");
        cloud.command("mail", "set", "--self-reset");
    }

    @Test
    void anOwnersLinksArePrintedAndMailedAndEndWithTheAddress() {
        Output created = cloud.command("user", "create", "jorg", "--name", "Jörg 李", "--mail", "jorg@müller.example");
        assertContains("was mailed to jorg@", created.error());
        String mail = smtp.awaitMailTo("jorg@xn--mller-kva.example");
        assertContains("Hello Jörg 李,\n\nAn account at Müller & Söhne", mail);
        assertEquals(created.text().strip(), MailServer.linkIn(mail));
        new FormBrowser().open(MailServer.linkIn(mail)).submit("password", PASSWORD, "again", PASSWORD).shows("are signed in");

        cloud.command("user", "reset", "jorg");
        String reset = smtp.awaitMailTo("jorg@xn--mller-kva.example");
        assertContains("within 24 hours", reset);
        cloud.command("user", "set", "jorg", "--name", "Jörg");
        new FormBrowser().open(MailServer.linkIn(reset)).shows("Choose a password");
        cloud.command("user", "set", "jorg", "--mail", "jorg@example.org");
        new FormBrowser().open(MailServer.linkIn(reset)).shows("has expired");
    }

    @Test
    void aFailedMailLeavesTheLinkAndIsReportedUntilOneWorks() {
        smtp.replyOnce("AUTH", "535 5.7.8 expired");
        Output created = cloud.command("user", "create", "bea", "--mail", "bea@example.org");
        assertContains("the link was not mailed", created.error());
        new FormBrowser().open(created.text().strip()).shows("Choose a password");
        assertContains("535 5.7.8 expired", cloud.command("mail").text());
        assertContains("the last mail has failed", cloud.run(Map.of(), "doctor", "--json").text());
        cloud.command("mail", "test", "bea@example.org");
        assertFalse(cloud.run(Map.of(), "doctor", "--json").text().contains("the last mail has failed"));
    }

    @Test
    void aResetNeedsTheSecondFactorWorksOnceAndLeavesTheFactor() {
        cloud.admin().call(UserApi.CREATE_USER,
                new UserApi.CreateUser("ada", new UserApi.NewUser("", "ada@example.org", List.of(), true, PASSWORD)));
        FormBrowser desk = new FormBrowser().open(url).signIn("ada", PASSWORD);
        String seed = desk.find(Pattern.compile("secret=([A-Z2-7]+)"));
        desk.submit("code", nextCode(seed)).shows("You are signed in");

        // The link has the cloud's own address, under whichever name it was asked for.
        FormBrowser form = new FormBrowser().open(url.replace("127.0.0.1", "localhost") + "/signin/forgot");
        assertEquals(form.copy().submit("who", "nobody\r\n<b>").shows("Check your mail").text(),
                form.copy().submit("who", " Ada@example.org").text());
        String link = MailServer.linkIn(smtp.awaitMailTo("ada@example.org"));
        assertTrue(link.startsWith(url), link);
        new FormBrowser().open(link).submit("code", "x", "password", NEW_PASSWORD, "again", NEW_PASSWORD).shows("is wrong");
        desk.open(url).shows("You are signed in");
        new FormBrowser().open(url).signIn("ada", PASSWORD).shows("name=\"code\"");

        FormBrowser reset = new FormBrowser().open(link).submit("code", nextCode(seed)).shows("Choose a password");
        FormBrowser secondTab = reset.copy();
        reset.submit("password", NEW_PASSWORD, "again", NEW_PASSWORD).shows("You are signed in")
                .shows("Your password has been changed.");
        assertFalse(reset.copy().open(url).text().contains("has been changed"));
        secondTab.submit("password", PASSWORD, "again", PASSWORD).shows("has expired");
        new FormBrowser().open(link).shows("Get a new link");
        desk.open(url).signIn("ada", PASSWORD).shows("is wrong").signIn("ada", NEW_PASSWORD).submit("code", nextCode(seed))
                .shows("You are signed in");
        Await.until("it is in the audit log", () -> cloud.command("audit", "--json").text().contains("reset link for user/ada"));
        assertFalse(cloud.command("audit", "--json").text().contains(link.substring(link.indexOf('=') + 1)));

        assertTrue(IntStream.range(0, 100).anyMatch(any -> form.copy().submit("who", "nobody").text().contains("many tries")));
    }

    @Test
    void aBackupBringsTheServerBackWithItsPasswordUnlessItWasRemoved(@TempDir Path files) throws IOException {
        Map<String, String> passphrase = Map.of("LAZULI_BACKUP_PASSPHRASE", "a passphrase for the backup");
        cloud.command(passphrase, "backup", files.toString());
        assertEquals(List.of(), new Traces(SMTP_PASSWORD).in(files));
        try (TestCloud fresh = newCloud()) {
            fresh.command(passphrase, "restore", files.toString(), "--identities");
            assertEquals(cloud.admin().call(MailApi.MAIL).server(), fresh.admin().call(MailApi.MAIL).server());
            cloud.command("mail", "test", "cy@example.org");
            fresh.command("mail", "test", "cy@example.org");
            assertEquals(1, smtp.commands().stream().filter(command -> command.startsWith("AUTH")).distinct().count());
            fresh.command("mail", "rm");
            fresh.command(passphrase, "restore", files.toString(), "--identities");
            assertContains("sends no mail", fresh.command("mail", "show").text());
        }
    }

    private static String nextCode(String seed) {
        cloud.advance(Duration.ofSeconds(30));
        return Totp.code(seed, cloud.clock(NODE).epochMillis());
    }

    private static void assertContains(String part, String text) {
        assertTrue(text.contains(part), text);
    }

    private static TestCloud newCloud() {
        return TestCloud.start(1, "lazuli.store.max-groups = 1");
    }
}
