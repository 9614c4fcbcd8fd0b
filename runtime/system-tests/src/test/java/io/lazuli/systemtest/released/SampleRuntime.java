package io.lazuli.systemtest.released;

import static io.lazuli.systemtest.released.Sample.assertSays;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.testing.Cloud;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.stream.Stream;
import javax.imageio.ImageIO;

/** What the clouds from format 7 on keep beside storage. The README of the resources lists it. */
final class SampleRuntime {

    /** One of each role of {@code guestbook}, two of {@code store/cart} and one of {@code store/web}. */
    private static final int INSTANCES = 5;
    private static final int PICTURE_PIXELS = 16;
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final Cloud cloud;

    SampleRuntime(Cloud cloud) {
        this.cloud = cloud;
    }

    /** Runs a job and signs the guestbook. */
    void check() throws IOException {
        assertSays(cloud, "5368709120", "account", "quota", "shop", "--json");
        assertSays(cloud, "0.07", "prices", "--on", "2030-02-01");
        assertSays(cloud, "deployment/store", "tag");
        assertSays(cloud, "4711", "budget", "list", "--json");
        assertSays(cloud, "0 3 1 1 *", "jobs", "nightly");
        assertSays(cloud, "paused is stopped", "ps", "paused");
        // The run of a first of January that the cloud has missed may be in the way.
        Sample.await("the job has run with its setting",
                () -> cloud.run("run", "nightly/report").text().contains("report for Łódź"));
        Sample.await("all instances are ready", () -> Stream.of("guestbook", "store")
                .flatMap(name -> cloud.command("ps", name, "--json").json().path("instances").findValuesAsText("state").stream())
                .filter("Ready"::equals).count() == INSTANCES);
        checkCarts();
        checkGuestbook("ada-was-here");
    }

    /** After {@link #check}: gives the deployments the packages of format 7, and lets them work. */
    void checkReleasedPackages() throws IOException {
        cloud.command("deploy", ReleasedCloud.file("cart-11d8dcef.jar").toString(), "--name", "store", "--min-ready", "0");
        assertEquals(8, ask("ключ", "{\"type\":\"Add\",\"item\":\"map\",\"count\":1}").at("/items/map").asInt());
        cloud.command("deploy", ReleasedCloud.file("guestbook-11d8dcef.jar").toString(), "--name", "guestbook",
                "--min-ready", "0");
        checkGuestbook("ada-came-again");
    }

    private void checkCarts() {
        // The cart remembers this id, so the book is not added again.
        assertEquals(6, ask("ada", "{\"type\":\"Add\",\"item\":\"book\",\"count\":1,\"id\":\"a1\"}").at("/items/book").asInt());
        assertEquals(7, ask("ada", "{\"type\":\"Add\",\"item\":\"book\",\"count\":1,\"id\":\"new\"}").at("/items/book").asInt());
        assertEquals(7, ask("ключ", "{\"type\":\"Get\"}").at("/items/map").asInt());
        Sample.await("the reminder has opened the cart, if it is due", () -> {
            JsonNode cart = ask("due", "{\"type\":\"Get\"}");
            assertEquals(1, cart.at("/items/pen").asInt(), cart::toString);
            return cart.path("status").asText().equals("EXPIRED")
                    || Instant.parse(cart.path("payBy").asText()).isAfter(Instant.now());
        });
    }

    private JsonNode ask(String key, String command) {
        return cloud.command("ask", "store/cart/" + key, command).json();
    }

    private void checkGuestbook(String id) throws IOException {
        ByteArrayOutputStream picture = new ByteArrayOutputStream();
        ImageIO.write(new BufferedImage(PICTURE_PIXELS, PICTURE_PIXELS, BufferedImage.TYPE_INT_RGB), "png", picture);
        String form = "id=" + id + "&name=Ada&picture="
                + Base64.getUrlEncoder().withoutPadding().encodeToString(picture.toByteArray());
        String entries = cloud.status().at("/nodes/0/endpoints/gateway").asText() + "/.lazuli/roles/guestbook/web/entries";
        // A known id is answered with its entry.
        HttpRequest sign = HttpRequest.newBuilder(URI.create(entries)).timeout(TIMEOUT)
                .header("Content-Type", "application/x-www-form-urlencoded")
                .POST(HttpRequest.BodyPublishers.ofString(form)).build();
        try (HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
            Sample.await("the guestbook has taken an entry and made its thumbnail",
                    () -> http.sendAsync(sign, HttpResponse.BodyHandlers.ofString()).join().body().contains("\"READY\""));
        }
    }
}
