package io.lazuli.systemtest.signin;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.identity.directory.Urls;
import io.lazuli.testing.Await;
import java.net.URI;
import java.net.URLDecoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** As much of a browser as the issuer's pages need: cookies, forms, their scripts, and redirects within one origin. */
public final class FormBrowser {

    private static final HttpClient HTTP = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private static final Pattern HIDDEN = Pattern.compile("<input type=\"hidden\" name=\"(\\w+)\" value=\"([^\"]*)\">");
    private static final Pattern ACTION = Pattern.compile("<form method=\"post\" action=\"([^\"]*)\">");

    final Map<String, String> cookies = new HashMap<>();
    /** Of the page that sends a form. */
    Optional<String> origin = Optional.empty();
    /** What the script of the forms keeps in the origin's storage. */
    private String proof;
    private URI at;
    private HttpResponse<String> last;

    public FormBrowser open(String url) {
        return go(HttpRequest.newBuilder(at == null ? URI.create(url) : at.resolve(url)));
    }

    /** @param typed names and values by turns */
    public FormBrowser submit(String... typed) {
        return submitIn(text(), typed);
    }

    /** Sends the one of several forms that has this button. */
    FormBrowser press(String label, String... typed) {
        String upToButton = shows(">" + label + "</button>").text().split(Pattern.quote(">" + label + "</button>"))[0];
        return submitIn(upToButton.substring(upToButton.lastIndexOf("<form ")), typed);
    }

    private FormBrowser submitIn(String html, String... typed) {
        Map<String, String> fields = new HashMap<>();
        HIDDEN.matcher(html).results().forEach(hidden -> fields.put(hidden.group(1), hidden.group(2).replace("&amp;", "&")));
        proof = proof == null ? fields.get("proof") : proof;
        fields.computeIfPresent("proof", (name, offered) -> proof);
        fields.putAll(pairs(typed));
        return go(post(at.resolve(find(ACTION, html)), fields)
                .header("Origin", origin.orElse("http://" + at.getAuthority())));
    }

    public FormBrowser signIn(String name, String password) {
        return submit("username", name, "password", password);
    }

    String find(Pattern pattern) {
        return find(pattern, text());
    }

    private static String find(Pattern pattern, String html) {
        Matcher found = pattern.matcher(html);
        assertTrue(found.find(), () -> pattern + " is not in " + html);
        return found.group(1).replace("&amp;", "&");
    }

    /** A second tab with the same page. */
    FormBrowser copy() {
        FormBrowser other = new FormBrowser();
        other.cookies.putAll(cookies);
        other.proof = proof;
        other.at = at;
        other.last = last;
        return other;
    }

    /** Another program that has got all cookies of this one. */
    FormBrowser thief() {
        FormBrowser other = new FormBrowser();
        other.cookies.putAll(cookies);
        return other;
    }

    public FormBrowser shows(String part) {
        assertTrue(text().contains(part), () -> "'" + part + "' is not in " + last.statusCode() + " " + text());
        return this;
    }

    String text() {
        return last.body();
    }

    /** Of a redirect to another origin, which is not followed. */
    String location() {
        return last.headers().firstValue("Location").orElseThrow(() -> new AssertionError("no redirect: " + text()));
    }

    String sentBack(String parameter) {
        return Stream.of(URI.create(location()).getRawQuery().split("&")).filter(pair -> pair.startsWith(parameter + "="))
                .map(pair -> URLDecoder.decode(pair.split("=", 2)[1], StandardCharsets.UTF_8)).findAny().orElse("");
    }

    private FormBrowser go(HttpRequest.Builder request) {
        last = send(request.header("Accept", "text/html,application/xhtml+xml").header("Cookie",
                cookies.entrySet().stream().map(Object::toString).collect(Collectors.joining("; "))));
        at = last.uri();
        last.headers().allValues("Set-Cookie").stream().map(cookie -> cookie.split(";")[0].split("=", 2))
                .forEach(parts -> cookies.put(parts[0], parts[1]));
        if (text().contains("action=\"/signin/resume\"")) {
            return submit();
        }
        return last.headers().firstValue("Location").filter(url -> url.startsWith("/")).map(this::open).orElse(this);
    }

    static Map<String, String> pairs(String... namesAndValues) {
        Map<String, String> pairs = new LinkedHashMap<>();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            pairs.put(namesAndValues[i], namesAndValues[i + 1]);
        }
        return pairs;
    }

    static HttpRequest.Builder post(URI url, Map<String, String> fields) {
        return HttpRequest.newBuilder(url).header("Content-Type", "application/x-www-form-urlencoded")
                .POST(HttpRequest.BodyPublishers.ofString(Urls.form(fields)));
    }

    static HttpResponse<String> send(HttpRequest.Builder request) {
        return HTTP.sendAsync(request.timeout(Await.PATIENCE).build(), HttpResponse.BodyHandlers.ofString()).join();
    }
}
