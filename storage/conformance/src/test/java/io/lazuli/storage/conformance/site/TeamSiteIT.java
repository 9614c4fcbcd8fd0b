package io.lazuli.storage.conformance.site;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.database.engine.NeedsPostgres;
import io.lazuli.storage.conformance.web.Chromium;
import io.lazuli.testing.Await;
import io.lazuli.testing.Cloud;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.ClassOrderer;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestClassOrder;
import org.junit.jupiter.api.io.TempDir;

/** The team site on a cloud of three nodes, in a real browser. All its tests share one deployment, which is slow to start. */
@TestClassOrder(ClassOrderer.OrderAnnotation.class)
@NeedsPostgres
class TeamSiteIT {

    @AutoClose
    private static Chromium chromium;
    @AutoClose
    private static Cloud cloud;
    @AutoClose
    private static MailServer mailServer;

    @BeforeAll
    static void deploy(@TempDir Path certificates) throws IOException {
        chromium = Chromium.launch();
        mailServer = new MailServer();
        cloud = Office.startCloud(3, certificates);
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

    @Nested
    class Mails extends OfficeTests {

        @Test
        void aMentionComesAsPlainTextWithItsLink() {
            String site = newSite("Post");
            addMember(site, bob, "READ");
            String list = newList(site, "Topics");
            String row = ada.submit(list + "/rows", fieldsOf(list).getFirst(), "Lunch\r\nBcc: eve@example.org");
            ada.submit(row.replace("/rows/", "/items/") + "/comments", "text", "@eve @bob <b>Soup</b>\r\n.\r\nQUIT");

            Supplier<Optional<String>> mail = () -> mailServer.mailsTo("bob").stream().filter(any -> any.contains(row)).findAny();
            Await.until("Bob has a mail", () -> mail.get().isPresent());
            String text = mail.get().orElseThrow();
            assertTrue(text.contains("Content-Type: text/plain") && text.contains("<b>Soup</b> . QUIT")
                    && text.contains("\nhttps://team.example.org" + row) && !text.contains("\nBcc"), text);
            assertFalse(mailServer.mailsTo("eve").toString().contains("Soup"));
        }
    }

    @Nested
    class Day extends DayTests {}

    @Nested
    class Sites extends SiteTests {}

    @Nested
    class Lists extends ListTests {}

    @Nested
    class Sheets extends SheetTests {}

    @Nested
    class Rules extends RuleTests {}

    @Nested
    class Customers extends CustomerTests {}

    @Nested
    class Documents extends DocumentTests {}

    @Nested
    class Shares extends ShareTests {}

    @Nested
    @Order(Integer.MAX_VALUE)
    class FaultyDay extends FaultyDayTests {}
}
