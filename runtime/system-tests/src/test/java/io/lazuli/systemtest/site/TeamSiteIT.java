package io.lazuli.systemtest.site;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.testing.Await;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.Fixtures;
import io.lazuli.testsupport.LongForm;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * The team site in a real browser. Its tests share one deployment, which is slow to start. Its cloud has one node, and three in
 * the long form.
 */
@Needs({Prerequisite.BUBBLEWRAP, Prerequisite.CHROMIUM, Prerequisite.POSTGRESQL})
@ExtendWith(Fixtures.class)
class TeamSiteIT {

    @BeforeAll
    static void start(DeployedSite site, @TempDir Path certificates) throws IOException {
        site.open(LongForm.choose(1, 3), certificates);
    }

    @Nested
    @Tag(Area.SITE)
    class Mails extends OfficeTests {

        @Test
        void aMentionComesAsPlainTextWithItsLink(DeployedSite deployed) {
            String site = newSite("Post");
            addMember(site, bob, "READ");
            String list = newList(site, "Topics");
            String row = ada.submit(list + "/rows", fieldsOf(list).getFirst(), "Lunch\r\nBcc: eve@example.org");
            ada.submit(row.replace("/rows/", "/items/") + "/comments", "text", "@eve @bob <b>Soup</b>\r\n.\r\nQUIT");

            Supplier<Optional<String>> mail =
                    () -> deployed.mailsTo("bob").stream().filter(any -> any.contains(row)).findAny();
            Await.until("Bob has a mail", () -> mail.get().isPresent());
            String text = mail.get().orElseThrow();
            assertTrue(text.contains("Content-Type: text/plain") && text.contains("<b>Soup</b> . QUIT")
                    && text.contains("\nhttps://team.example.org" + row) && !text.contains("\nBcc"), text);
            assertFalse(deployed.mailsTo("eve").toString().contains("Soup"));
        }
    }

    @Nested
    @Tag(Area.PROMISES)
    class Day extends DayTests {}

    @Nested
    @Tag(Area.SITE)
    class Sites extends SiteTests {}

    @Nested
    @Tag(Area.EDITING)
    class Invitations extends InvitationTests {}

    @Nested
    @Tag(Area.SITE)
    class Lists extends ListTests {}

    @Nested
    @Tag(Area.EDITING)
    class ListTables extends ListTableTests {}

    @Nested
    @Tag(Area.EDITING)
    class ListTypes extends ListTypeTests {}

    @Nested
    @Tag(Area.SITE)
    class Sheets extends SheetTests {}

    @Nested
    @Tag(Area.SITE)
    class Rules extends RuleTests {}

    @Nested
    @Tag(Area.SITE)
    class Customers extends CustomerTests {}

    @Nested
    @Tag(Area.DOCUMENTS)
    class Documents extends DocumentTests {}

    @Nested
    @Tag(Area.DOCUMENTS)
    class Bursts extends BurstTests {}

    @Nested
    @Tag(Area.EDITING)
    @Needs({Prerequisite.LANDLOCK, Prerequisite.LIBREOFFICE})
    class Previews extends PreviewTests {}

    @Nested
    @Tag(Area.EDITING)
    class FileSelections extends FileSelectionTests {}

    @Nested
    @Tag(Area.DOCUMENTS)
    class Identities extends DocumentIdentityTests {}

    @Nested
    @Tag(Area.DOCUMENTS)
    class Shares extends ShareTests {}
}
