package io.lazuli.storage.conformance.site;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.storage.conformance.web.Chromium;
import io.lazuli.testing.Await;
import io.lazuli.testing.Cloud;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.LongForm;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * The team site in a real browser. Its tests share one deployment, which is slow to start. Its cloud has one node, and three in
 * the long form.
 */
@ResourceLock(DeployedSite.LOCK)
@Needs({Prerequisite.BUBBLEWRAP, Prerequisite.CHROMIUM, Prerequisite.POSTGRESQL})
@Tag(Area.SITE)
class TeamSiteIT {

    @AutoClose
    private static Chromium chromium;
    @AutoClose
    private static Cloud cloud;
    @AutoClose
    private static MailServer mailServer;

    @BeforeAll
    static void start(@TempDir Path certificates) throws IOException {
        chromium = Chromium.launch();
        mailServer = new MailServer();
        cloud = Office.startCloud(LongForm.choose(1, 3), certificates);
        DeployedSite.open(cloud, chromium, mailServer);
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
    @Tag(Area.PROMISES)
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
}
