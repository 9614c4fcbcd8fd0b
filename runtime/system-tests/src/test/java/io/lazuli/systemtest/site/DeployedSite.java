package io.lazuli.systemtest.site;

import io.lazuli.systemtest.support.Chromium;
import io.lazuli.testing.Cloud;
import io.lazuli.testsupport.Fixture;
import io.lazuli.testsupport.MailServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The team site of one class of {@link OfficeTests}, with its browser and mail server. The class opens it first. */
@Fixture(Fixture.Scope.CLASS)
final class DeployedSite implements AutoCloseable {

    private Chromium chromium;
    private MailServer mailServer;
    private Cloud cloud;
    private Office office;

    Office office() {
        return office;
    }

    List<String> mailsTo(String login) {
        return mailServer.mailsTo(login + "@example.org");
    }

    /** Starts a cloud, deploys the site and invites its people. */
    void open(int nodes, Path certificates) throws IOException {
        chromium = Chromium.launch();
        mailServer = new MailServer();
        cloud = Office.startCloud(nodes, certificates);
        // Mails and webhooks go to this machine's loopback, and a test goes round the gateway.
        cloud.command("project", "create", "office", "--no-network");

        Stream<String> settings = Stream.of("WEBHOOK_ALLOWED_HOSTS=127.0.0.1", "web.JAVA_OPTS=-XX:TieredStopAtLevel=1",
                "clerk.SMTP_HOST=127.0.0.1", "clerk.SMTP_PORT=" + mailServer.port(), "clerk.SMTP_SECURITY=none",
                "clerk.SMTP_FROM=site@example.org", "clerk.SITE_URL=https://team.example.org/");
        String printed = cloud.command(Stream.concat(
                Stream.of("deploy", "team-site", "--project", "office", "--create-databases", "--owner", "ada"),
                settings.map(setting -> "--set=" + setting)).toArray(String[]::new)).text().strip();

        office = new Office(cloud, chromium, "team-site", "office");
        office.accept(printed.substring(printed.lastIndexOf("http")));
        cloud.command("user", "set", "ada", "--name", "Ada Lovelace", "--mail", "ada@example.org");
        cloud.command("group", "create", office.staff());
        office.invite("bob", "Bob Müller", "--group", office.staff());
        office.invite("eve", "Eve Stone");
    }

    /** Closes what has started, also if {@link #open} has failed. */
    @Override
    @SuppressWarnings("try")
    public void close() throws IOException {
        try (Chromium browser = chromium; MailServer mails = mailServer; Cloud nodes = cloud) {
            office = null;
        }
    }
}
