package io.lazuli.storage.conformance.site;

import io.lazuli.storage.conformance.web.Chromium;
import io.lazuli.testing.Cloud;
import java.util.stream.Stream;

/** Deploys the team site and invites its people. */
final class DeployedSite {

    /** {@link OfficeTests} use one office at a time, so the classes that deploy one take turns. */
    static final String LOCK = "the office";

    private DeployedSite() {}

    /** From now on the {@link OfficeTests} work in this office. */
    static void open(Cloud cloud, Chromium chromium, MailServer mailServer) {
        Stream<String> settings = Stream.of("WEBHOOK_ALLOWED_HOSTS=127.0.0.1", "web.JAVA_OPTS=-XX:TieredStopAtLevel=1",
                "clerk.SMTP_HOST=127.0.0.1", "clerk.SMTP_PORT=" + mailServer.port(), "clerk.SMTP_SECURITY=none",
                "clerk.SMTP_FROM=site@example.org", "clerk.SITE_URL=https://team.example.org/");
        String printed = cloud.command(Stream.concat(
                Stream.of("deploy", "team-site", "--project", "office", "--create-databases", "--owner", "ada"),
                settings.map(setting -> "--set=" + setting)).toArray(String[]::new)).text().strip();

        Office office = new Office(cloud, chromium, "team-site", "office");
        office.accept(printed.substring(printed.lastIndexOf("http")));
        cloud.command("user", "set", "ada", "--name", "Ada Lovelace", "--mail", "ada@example.org");
        cloud.command("group", "create", office.staff());
        office.invite("bob", "Bob Müller", "--group", office.staff());
        office.invite("eve", "Eve Stone");
        OfficeTests.use(office);
    }
}
