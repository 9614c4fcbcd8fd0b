package io.lazuli.systemtest.site;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.ColorScheme;
import io.lazuli.testsupport.Fixtures;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.extension.ExtendWith;

/** What the tests of the team site share. They all work in one {@link Office}, each in a site of its own. */
@ExtendWith(Fixtures.class)
abstract class OfficeTests {

    private static final int PHONE_WIDTH = 390;
    private static final int PHONE_HEIGHT = 800;
    private static final int DESKTOP_WIDTH = 1_280;

    final Office office = Fixtures.get(DeployedSite.class).office();
    final Visitor ada = office.ada();
    final Visitor bob = office.bob();
    final Visitor eve = office.eve();

    @AfterEach
    void closePages() {
        office.closePages();
        assertEquals(List.of(), Stream.of(ada, bob, eve).flatMap(person -> person.faults().stream()).toList());
    }

    /** Ada makes a site, and owns it alone. Returns its path, such as {@code /sites/sales-3fa85c1e}. */
    String newSite(String name) {
        return ada.submit("/sites", "name", name, "slug", name + "-" + UUID.randomUUID().toString().substring(0, 8));
    }

    /** @param right {@code READ}, {@code EDIT} or {@code OWN} */
    void addMember(String site, Visitor person, String right) {
        ada.submit(site + "/members", "who", "user/" + person.login(), "right", right);
    }

    static String idOf(String path) {
        return path.substring(path.lastIndexOf('/') + 1);
    }

    static String containerOf(String site) {
        return site.replace("/sites/", "site-");
    }

    /** Ada makes a list with the column "Title". Returns its path. */
    String newList(String site, String name) {
        return ada.submit(site + "/lists", "name", name).replace("/design", "");
    }

    /** Returns the name of the column's field, such as {@code c12}. @param more such as "choices" and their lines */
    String addColumn(String list, String name, String type, String... more) {
        ada.submit(list + "/columns",
                Stream.concat(Stream.of("name", name, "type", type), Stream.of(more)).toArray(String[]::new));
        return fieldsOf(list).getLast();
    }

    /** The names of the fields of all columns, in their order. Without the {@code c}, each is the column's id. */
    List<String> fieldsOf(String list) {
        return ada.get(list + "/add").all("name=\"(c\\d+)\"");
    }

    /** The titles in the table of a list, as HTML. */
    static List<String> titlesIn(Visitor person, String view) {
        return person.get(view).succeeded().all("<th scope=\"row\"><a [^>]*>([^<]*)</a>");
    }

    /** Waits for the page's scripts, without which a button may do nothing. */
    static Locator button(Page page, String name) {
        page.waitForLoadState();
        return page.getByRole(AriaRole.BUTTON, new Page.GetByRoleOptions().setName(name).setExact(true));
    }

    static Locator link(Page page, String name) {
        return page.getByRole(AriaRole.LINK, new Page.GetByRoleOptions().setName(name).setExact(true));
    }

    /**
     * Checks that the page fits a phone and a desktop. With {@code -Dlazuli.screenshots=DIR} it also saves pictures: the phone's
     * in the dark, and the desktop's in the light.
     */
    static void look(Page page, String name) {
        page.waitForLoadState();
        String directory = System.getProperty("lazuli.screenshots");
        for (int width : new int[] {PHONE_WIDTH, DESKTOP_WIDTH}) {
            page.setViewportSize(width, PHONE_HEIGHT);
            if (directory != null) {
                page.emulateMedia(new Page.EmulateMediaOptions()
                        .setColorScheme(width == PHONE_WIDTH ? ColorScheme.DARK : ColorScheme.LIGHT));
                page.screenshot(new Page.ScreenshotOptions().setFullPage(true)
                        .setPath(Path.of(directory, name + (width == PHONE_WIDTH ? "-phone.png" : "-desktop.png"))));
            }
            assertEquals(true, page.evaluate("document.documentElement.scrollWidth <= innerWidth"), name + " at " + width);
        }
    }
}
