package io.lazuli.systemtest.signin;

import io.lazuli.testing.Await;
import io.lazuli.testing.Cloud;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** One browser's requests to a deployment under its own host name, with the cookies of that host. */
final class GatewaySite {

    private static final Pattern COOKIE = Pattern.compile("(?im)^set-cookie: ([^=]+)=([^;]*)");
    private static final Pattern LOCATION = Pattern.compile("(?im)^location: (.*)$");

    private final URI gateway;
    private final String host;
    private final Map<String, String> cookies = new HashMap<>();

    GatewaySite(Cloud cloud, String deployment) {
        gateway = URI.create(cloud.gatewayEndpoint("node-1"));
        host = deployment + ".localhost:" + gateway.getPort();
    }

    String origin() {
        return "http://" + host;
    }

    /** Goes by way of the issuer, where the browser is signed in, and returns the URL at which it ends. */
    String signIn(FormBrowser browser, String url) {
        return redirectOf(browser.open(redirectOf(url)).location());
    }

    GatewaySite as(FormBrowser browser) {
        signIn(browser, "/.auth/login");
        return this;
    }

    String redirectOf(String url) {
        String answer = get(url);
        return LOCATION.matcher(answer).results().findFirst().orElseThrow(() -> new AssertionError(answer)).group(1);
    }

    int status(String url) {
        return Integer.parseInt(get(url).split(" ", 3)[1]);
    }

    /** The whole answer. Java's client would have to resolve the host. */
    String get(String url) {
        try (Socket socket = new Socket(gateway.getHost(), gateway.getPort())) {
            socket.setSoTimeout((int) Await.PATIENCE.toMillis());
            socket.getOutputStream().write(String.join("\r\n", "GET " + url.replace(origin(), "") + " HTTP/1.1", "Host: " + host,
                    "Cookie: " + cookies.entrySet().stream().map(Object::toString).collect(Collectors.joining("; ")),
                    "Connection: close", "", "").getBytes(StandardCharsets.UTF_8));
            String answer = new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            COOKIE.matcher(answer).results().forEach(cookie -> cookies.put(cookie.group(1), cookie.group(2)));
            return answer;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
