package io.lazuli.systemtest.site;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.testing.Await;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Files that come together are listed and read in batches. Each is still treated as if it had come alone. */
abstract class BurstTests extends OfficeTests {

    private static final int FILES = 40;

    private final String site = newSite("Archive");
    private final TestLibrary library = new TestLibrary(office, site);
    private final String ofSite = " where site_id = (select id from sites where slug = '" + idOf(site) + "')";

    @Test
    void eachFileOfABurstIsAddedOnceAndStartsItsRuleOnce() {
        library.awaitFollowed();
        addMember(site, bob, "READ");
        String bobsId = ada.get(site + "/rules/new?list=0").all("value=\"(member:[^\"]*)\">[^<]*\\(bob\\)").getFirst();
        ada.submit(site + "/rules", "list", "0", "name", "Tell", "on", "EITHER", "action", "notify", "when", "ALWAYS",
                "who", bobsId, "message", "Filed");

        IntStream.range(0, FILES).parallel().forEach(number -> {
            library.put(pathOf(number), "word" + number + "x");
            library.put(pathOf(number) + ".tmp", "draft");
            library.put(pathOf(number), "word" + number + "x");
        });

        awaitCount(FILES, "items" + ofSite + " and excerpt = 'word' || substring(title from '[0-9]+') || 'x'");
        awaitCount(FILES, "notifications" + ofSite + " and text like '%Filed%'");
        awaitCount(FILES, "activity" + ofSite + " and verb in ('added', 'changed')");
        awaitCount(FILES, "documents" + ofSite);
        assertEquals(List.of("Box 0", "Box 1", "Box 2"), library.names("Old/"));
        assertTrue(bob.read("/search?q=word17x").contains("Müller+% 17.txt"));
    }

    @Test
    void aFileThatTheDatabaseRefusesHoldsUpNoOther() {
        library.awaitFollowed();
        sql("alter table items add constraint refused check (title <> 'Unlistable.txt' and excerpt <> 'unstorable')");
        try {
            IntStream.range(0, FILES).parallel().forEach(number ->
                    library.put(number == 5 ? "Unlistable.txt" : pathOf(number), number == 6 ? "unstorable" : "fine"));

            awaitCount(FILES - 2, "items" + ofSite + " and excerpt = 'fine'");
        } finally {
            sql("alter table items drop constraint refused");
        }
        library.awaitNames("", "Old", "Unlistable.txt");
    }

    private static String pathOf(int number) {
        return "Old/Box " + number % 3 + "/Müller+% " + number + ".txt";
    }

    private void awaitCount(int expected, String rows) {
        Await.until("there are " + expected + " " + rows,
                () -> sql("select count(*) from " + rows).lines().toList().getLast().equals(Integer.toString(expected)));
    }

    private String sql(String statement) {
        return office.cloud().command("database", "query", office.deployment(), "--csv", statement).text();
    }
}
