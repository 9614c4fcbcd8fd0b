package io.lazuli.systemtest.applications;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Request;
import com.microsoft.playwright.Response;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.FilePayload;
import io.lazuli.systemtest.support.Chromium;
import io.lazuli.testing.Cloud;
import io.lazuli.testing.process.Clouds;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import java.awt.image.BufferedImage;
import java.awt.image.DataBufferByte;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The sample guestbook in a real browser, through the gateway of a real cloud. */
@Needs(Prerequisite.CHROMIUM)
@Tag(Area.WEB)
class GuestbookIT {

    private static final int REPEATABLE_BYTES = 1024 * 1024;
    private static final int PAGE_ENTRIES = 24;

    @AutoClose
    private static Chromium chromium;
    @AutoClose
    private static Cloud cloud;
    private static String url;

    @AutoClose
    private final Page page = chromium.newPage();
    private final List<String> complaints = new ArrayList<>();
    private final List<Request> posts = new ArrayList<>();

    @BeforeAll
    static void deploy() {
        chromium = Chromium.launch();
        cloud = Clouds.start(1);
        for (JsonNode role : cloud.command("deploy", "guestbook", "--json").json().path("roles")) {
            if (role.path("name").asText().equals("web")) {
                url = role.path("urls").get(0).asText();
            }
        }
    }

    @BeforeEach
    void open() {
        page.onPageError(complaints::add);
        page.onConsoleMessage(message -> {
            if (message.text().contains("Content Security Policy")) {
                complaints.add(message.text());
            }
        });
        page.onRequest(request -> {
            if (!request.url().startsWith(url)) {
                complaints.add("asked for " + request.url());
            } else if (request.method().equals("POST")) {
                posts.add(request);
            }
        });
        page.navigate(url);
    }

    @AfterEach
    void thePageHadNoErrorAndAskedNoOtherHost() {
        assertEquals(List.of(), complaints);
    }

    /** Here because a cloud and a browser take long to start. */
    @Test
    void theSampleCartCountsARepeatedClickOnce() {
        cloud.command("deploy", "cart", "--name", "shop", "--set", "cart.payment-seconds=1");
        try (Page shop = chromium.newPage()) {
            shop.onPageError(complaints::add);
            shop.navigate(url.replace("guestbook", "shop") + "?cart=42");
            shop.getByLabel("Lose the first answer").check();
            shop.getByText("Add a book").click();
            assertThat(shop.locator("#log")).containsText("attempt 1: no answer");
            assertThat(shop.locator("#items strong")).hasText("× 1");
            cloud.command("ask", "shop/cart/42", "{\"type\": \"Add\", \"item\": \"<b>ink\", \"count\": 2}",
                    "--timeout", "25");
            assertThat(shop.locator("#items")).containsText("<b>ink× 2");
            String refusal = cloud.run("ask", "shop/cart/42", "{\"type\": \"Add\"}", "--timeout", "25").error();
            assertTrue(refusal.contains("\"item\" must have") && !refusal.contains("Cart$Add"), refusal);
            shop.getByText("Check out").click();
            assertThat(shop.locator("#status")).containsText("The time to pay is over.");
        }
    }

    @Test
    void theSampleOrderShipsWhenAPersonApproves() {
        cloud.command("deploy", "order", "--count", "order=1", "--count", "web=1");
        try (Page shop = chromium.newPage()) {
            shop.navigate(url.replace("guestbook", "order"));
            shop.getByLabel("A telescope").check();
            shop.getByText("Place the order").click();
            shop.getByLabel("Your name").fill("<b>Zoë");
            shop.locator("[value=approve]").click();
            assertThat(shop.locator("#status")).containsText("Approved by <b>Zoë, and shipped");
        }
    }

    @Test
    void aLargePhotoTakenSidewaysIsRepeatableAndGetsAnUprightThumbnail() throws IOException {
        byte[] photo = sidewaysPhoto();
        assertTrue(photo.length > REPEATABLE_BYTES);
        page.getByLabel("Choose a picture").setInputFiles(new FilePayload("IMG 1.JPG", "image/jpeg", photo));
        sign("Ada", "With a photo");
        assertTrue(posts.getFirst().postDataBuffer().length < REPEATABLE_BYTES);
        Locator thumbnail = page.getByAltText("Picture by Ada");
        assertThat(thumbnail).hasJSProperty("naturalWidth", 480);
        assertThat(thumbnail).hasJSProperty("naturalHeight", 640);
    }

    @Test
    void markupStaysTextInAnyScript() {
        String name = "<img src=x onerror=alert(1)> O'Neil 李 🙂";
        String message = "</p><script>alert(\"1\")</script> &amp; 100% + مرحبا \\";
        sign(name, message);
        Response response = page.reload();
        assertThat(entriesOf(name).locator("p")).hasText(message);
        assertThat(entriesOf(name).locator("img, script")).hasCount(0);
        assertTrue(response.headerValue("Content-Security-Policy").startsWith("default-src 'none'"));
        assertEquals("nosniff", response.headerValue("X-Content-Type-Options"));
    }

    @Test
    void aLostAnswerGivesOneEntry() {
        List<Integer> lost = new ArrayList<>();
        // This request is Playwright's own, and only browsers resolve *.localhost.
        String direct = "http://127.0.0.1:" + URI.create(url).getPort() + "/.lazuli/roles/guestbook/web/entries";
        page.route("**/entries", route -> {
            if (route.request().method().equals("POST") && lost.isEmpty()) {
                lost.add(route.fetch(new Route.FetchOptions().setUrl(direct).setTimeout(0)).status());
                route.abort("connectionreset");
            } else {
                route.resume();
            }
        });
        sign("Unlucky", "Is anybody there?");
        assertEquals(List.of(200), lost);
        assertTrue(posts.getLast().postData().startsWith("id=" + posts.getFirst().headers().get("idempotency-key") + "&"));
        // The page shows an id only once, so the list itself is asked.
        assertEquals(1, page.evaluate("""
                async () => (await (await fetch('entries')).json()).entries.filter(entry => entry.name === 'Unlucky').length"""));
    }

    @Test
    void badInputIsExplained() {
        page.getByLabel("Choose a picture").setInputFiles(new FilePayload("notes.png", "image/png", "text".getBytes(UTF_8)));
        assertThat(page.getByRole(AriaRole.STATUS)).containsText("notes.png is not a picture");
        submit(" ", "");
        assertThat(page.getByRole(AriaRole.STATUS)).hasText("Please give your name.");
        assertEquals(413, post("id=too-large&name=Large&picture=" + "A".repeat(REPEATABLE_BYTES)));
        assertEquals(200, post("id=damaged-picture&name=Damaged&picture=R0lGODlh"));
        assertThat(entriesOf("Damaged")).containsText("This picture could not be read.");
    }

    @Test
    void theNewestComeFirstAndOlderOnesOnRequest() {
        List<String> names = new ArrayList<>();
        for (int i = 0; i <= PAGE_ENTRIES; i++) {
            names.addFirst("Crowd" + i);
            assertEquals(200, post("id=of-a-crowd-" + i + "&name=" + names.getFirst()));
        }
        page.reload();
        assertThat(entriesOf("Crowd")).hasCount(PAGE_ENTRIES);
        page.getByText("Show older entries").click();
        assertThat(entriesOf("Crowd").getByRole(AriaRole.HEADING)).hasText(names.toArray(String[]::new));
        assertThat(page.getByText("Show older entries")).isHidden();
    }

    @Test
    void theLongestWordsFitASmallPhoneAndDarkDiffersFromLight() {
        page.setViewportSize(320, 640);
        sign("W".repeat(60), "W".repeat(500));
        assertEquals(List.of(), page.locator("html, form, li, li p")
                .evaluateAll("all => all.filter(box => box.scrollWidth > box.clientWidth).map(box => box.tagName)"));
        for (String property : List.of("color", "backgroundColor")) {
            assertNotEquals(style(ColorScheme.LIGHT, property), style(ColorScheme.DARK, property));
        }
    }

    private Object style(ColorScheme scheme, String property) {
        page.emulateMedia(new Page.EmulateMediaOptions().setColorScheme(scheme));
        return page.evaluate("property => getComputedStyle(document.body)[property]", property);
    }

    private void submit(String name, String message) {
        page.getByLabel("Name").fill(name);
        page.getByLabel("Message").fill(message);
        page.getByText("Sign the guestbook").click();
    }

    private void sign(String name, String message) {
        submit(name, message);
        assertThat(page.getByRole(AriaRole.STATUS)).containsText("Thank you");
        assertThat(entriesOf(name)).hasCount(1);
    }

    /** @return the status */
    private Object post(String form) {
        return page.evaluate("async body => (await fetch('entries', { method: 'POST', body })).status", form);
    }

    private Locator entriesOf(String name) {
        return page.getByRole(AriaRole.LISTITEM).filter(new Locator.FilterOptions().setHasText(name));
    }

    /** Noise, which hardly compresses, stored in landscape with the EXIF orientation 6: a quarter turn clockwise. */
    private static byte[] sidewaysPhoto() throws IOException {
        BufferedImage image = new BufferedImage(1600, 1200, BufferedImage.TYPE_3BYTE_BGR);
        new Random(0).nextBytes(((DataBufferByte) image.getRaster().getDataBuffer()).getData());
        ByteArrayOutputStream jpeg = new ByteArrayOutputStream();
        ImageIO.write(image, "jpeg", jpeg);
        byte[] startAndExif = HexFormat.of().parseHex(
                "ffd8" + "ffe10022" + "457869660000" + "4d4d002a00000008" + "0001" + "011200030000000100060000" + "00000000");
        int restBytes = jpeg.size() - 2;
        return ByteBuffer.allocate(startAndExif.length + restBytes)
                .put(startAndExif).put(jpeg.toByteArray(), 2, restBytes).array();
    }
}
