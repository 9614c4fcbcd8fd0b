package io.lazuli.systemtest.site;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.Page;
import io.lazuli.systemtest.support.Chromium;
import io.lazuli.testing.Cloud;
import io.lazuli.testing.CommandLine;
import io.lazuli.testing.process.Clouds;
import io.lazuli.testsupport.LongForm;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * A cloud that runs the team site, and its people. Ada makes sites. Bob and Eve are ordinary users, and Bob is in the group
 * {@link #staff()}. Each signs in once, in the browser.
 */
final class Office {

    static final String PASSWORD = "a long walk by the sea";

    private final Cloud cloud;
    private final Chromium chromium;
    private final String deployment;
    private final String project;
    private final Map<String, Visitor> people = new ConcurrentHashMap<>();
    private final Map<String, String> devicePasswords = new ConcurrentHashMap<>();

    Office(Cloud cloud, Chromium chromium, String deployment, String project) {
        this.cloud = cloud;
        this.chromium = chromium;
        this.deployment = deployment;
        this.project = project;
    }

    /** A cloud that offers HTTPS, as a managed identity needs. One of processes does so by itself. */
    static Cloud startCloud(int nodes, Path certificates) {
        if (LongForm.isOn()) {
            return Clouds.start(nodes);
        }
        String ca = certificates.toString();
        assertEquals(0, CommandLine.run(Map.of("HOME", ca), "certs", "init", "--dir", ca).status());
        for (int node = 1; node <= nodes; node++) {
            assertEquals(0, CommandLine.run(Map.of("HOME", ca), "certs", "add", "node-" + node, "--host", "127.0.0.1", "--dir",
                    ca)
                    .status());
        }
        return Clouds.start(nodes, "lazuli.tls { directory = \"" + ca + "/nodes/\"${lazuli.node.id}, clients = optional }");
    }

    /** The same office in the cloud that it was restored into. Its people sign in anew, and their devices go on. */
    Office on(Cloud restored) {
        Office moved = new Office(restored, chromium, deployment, project);
        moved.devicePasswords.putAll(devicePasswords);
        return moved;
    }

    Cloud cloud() {
        return cloud;
    }

    String deployment() {
        return deployment;
    }

    String project() {
        return project;
    }

    /** The project's storage account, which has the containers of the sites. */
    String account() {
        return project.replace("-", "");
    }

    String staff() {
        return "staff";
    }

    /** The gateway of the last node, which no test kills. */
    URI url() {
        return URI.create("http://" + deployment + ".localhost:"
                + URI.create(cloud.gatewayEndpoint(cloud.nodeIds().getLast())).getPort());
    }

    Visitor ada() {
        return person("ada");
    }

    Visitor bob() {
        return person("bob");
    }

    Visitor eve() {
        return person("eve");
    }

    /** Somebody who has not signed in. */
    Visitor outsider() {
        return new Visitor(url(), "", newBrowser());
    }

    /** @param options of {@code user create} */
    void invite(String login, String name, String... options) {
        accept(cloud.command(Stream.concat(Stream.of("user", "create", login, "--name", name, "--mail", login + "@example.org",
                "--json"), Stream.of(options)).toArray(String[]::new)).json().path("link").asText());
    }

    void accept(String invitation) {
        try (BrowserContext browser = newBrowser()) {
            Page page = browser.newPage();
            page.navigate(invitation);
            page.fill("[name=password]", PASSWORD);
            page.fill("[name=again]", PASSWORD);
            page.click("button[type=submit]");
            assertThat(page.locator("[name=again]")).hasCount(0);
        }
    }

    /** Signs in at the first call. */
    Visitor person(String login) {
        return people.computeIfAbsent(login, any -> {
            BrowserContext browser = newBrowser();
            try (Page page = browser.newPage()) {
                page.navigate(url() + "/");
                page.fill("[name=username]", login);
                page.fill("[name=password]", PASSWORD);
                page.click("button[type=submit]");
                assertThat(page.locator("h1")).hasText("Your sites");
            }
            return new Visitor(url(), login, browser);
        });
    }

    /** A request of a person's laptop by WebDAV. @param path begins with the container */
    HttpResponse<byte[]> drive(Visitor person, String method, String path, String content) {
        String password = devicePasswords.computeIfAbsent(person.login(), login -> cloud.command(
                "device", "add", "laptop-" + System.nanoTime(), "--user", login, "--json").json().path("password").asText());
        URI file = URI.create(cloud.webDavEndpoint(cloud.nodeIds().getLast()) + "/" + account() + "/" + path.replace(" ", "%20"));
        try (HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
            return http.sendAsync(HttpRequest.newBuilder(file).method(method, HttpRequest.BodyPublishers.ofString(content))
                    .header("Authorization", "Basic " + Base64.getEncoder()
                            .encodeToString((person.login() + ":" + password).getBytes(StandardCharsets.UTF_8))).build(),
                    HttpResponse.BodyHandlers.ofByteArray()).join();
        }
    }

    /** Open pages would go on asking the site. */
    void closePages() {
        chromium.browser().contexts().forEach(browser -> browser.pages().forEach(Page::close));
    }

    BrowserContext newBrowser() {
        BrowserContext browser = chromium.browser().newContext(new Browser.NewContextOptions().setLocale("en-GB"));
        browser.setDefaultTimeout(Long.getLong("lazuli.site.patience-millis", 120_000));
        return browser;
    }
}
