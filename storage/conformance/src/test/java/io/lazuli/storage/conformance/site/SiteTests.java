package io.lazuli.storage.conformance.site;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.microsoft.playwright.Page;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Sites, their members and their start pages. */
abstract class SiteTests extends OfficeTests {

    @Test
    void pagesFit() {
        String site = newSite("Sales");
        addMember(site, bob, "EDIT");
        ada.submit(site + "/edit", "version", "0", "markdown", "# Hello\n\nSome **text** and a [link](/inbox).\n\n- one\n- two");
        String firms = newList(site, "Firms");
        ada.submit(firms + "/rows", fieldsOf(firms).getFirst(), "Müller GmbH");
        String list = newList(site, "Orders");
        String title = fieldsOf(list).getFirst();
        String stage = addColumn(list, "Stage", "CHOICE", "choices", "New\nSent\nPaid");
        String sum = addColumn(list, "Sum", "MONEY", "currency", "eur");
        String who = addColumn(list, "Owner", "PERSON");
        String due = addColumn(list, "Due", "DATE");
        String firm = addColumn(list, "Firm", "REFERENCE", "target", firms.replaceAll(".*/", ""));
        addColumn(list, "Notes", "LONG_TEXT");
        String row = "";
        for (String name : List.of("Äpfel", "Zucchini", "Birnen")) {
            row = bob.submit(list + "/rows", title, name, stage, name.length() > 6 ? "Sent" : "new", sum, "1234.5", who, "ada", due, "2027-01-31", firm, "muller gmbh");
        }
        bob.submit(row.replace("rows", "items") + "/comments", "text", "Please look, @ada.");
        Page page = ada.open("/");
        for (String[] one : new String[][] {{"home", "/"}, {"start", site}, {"members", site + "/members"}, {"table", list},
                {"board", list + "?board=" + stage.substring(1)}, {"row", row}, {"design", list + "/design"}, {"search", "/search?q=mull"}, {"inbox", "/inbox"}}) {
            assertEquals(200, page.navigate(office.url() + one[1]).status(), one[0]);
            look(page, one[0]);
        }
    }
}
