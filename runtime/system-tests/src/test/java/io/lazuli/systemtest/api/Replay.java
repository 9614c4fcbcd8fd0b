package io.lazuli.systemtest.api;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** Sends the request of an {@link Exchange} byte by byte as it stands, and writes down the answer in the same form. */
final class Replay {

    private static final int TIMEOUT_MILLIS = 120_000;
    /** Rates need two samples. */
    private static final int EVENTS_OF_EACH_NAME = 2;
    private static final Map<String, String> USUAL_HEADERS = Map.of(
            "content-type", "application/json; charset=utf-8", "cache-control", "no-store", "x-frame-options", "DENY",
            "x-content-type-options", "nosniff", "cross-origin-resource-policy", "same-origin", "referrer-policy", "same-origin",
            "content-security-policy", "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' blob: data:;"
                    + " font-src 'self'; connect-src 'self'; base-uri 'none'; form-action 'self'; frame-ancestors 'none'");
    private static final byte[] PACKAGE = makePackage();
    private static final String DIGEST = digest();

    private Replay() {}

    static Exchange run(ScriptedCloud cloud, Exchange exchange) throws IOException {
        try (Socket socket = new Socket("127.0.0.1", cloud.api.port())) {
            socket.setSoTimeout(TIMEOUT_MILLIS);
            socket.getOutputStream().write(request(exchange));
            InputStream in = new BufferedInputStream(socket.getInputStream());
            List<String> answer = new ArrayList<>(List.of("< " + line(in).split(" ")[1]));
            Map<String, String> headers = new TreeMap<>();
            for (String line = line(in); !line.isEmpty(); line = line(in)) {
                headers.put(line.split(": ")[0].toLowerCase(Locale.ROOT), line.split(": ", 2)[1]);
            }
            String type = headers.getOrDefault("content-type", "");
            int length = Integer.parseInt(Objects.requireNonNullElse(headers.remove("content-length"), "0"));
            boolean events = type.equals("text/event-stream");
            Stream<String> body = events ? events(in)
                    : new String(in.readNBytes(exchange.method().equals("HEAD") ? 0 : length), StandardCharsets.UTF_8).lines();
            headers.keySet().removeAll(Set.of("date", "etag"));
            USUAL_HEADERS.keySet().stream().sorted().filter(name -> !headers.containsKey(name))
                    .forEach(name -> answer.add("< no " + name));
            headers.entrySet().removeAll(USUAL_HEADERS.entrySet());
            headers.forEach((name, value) -> answer.add("< " + name + ": " + value));
            // The pages of the console and the description of the API grow with the product.
            if (!type.matches("text/(html|css).*") && !(exchange.uri().endsWith("/openapi.json") && length > 1_000)) {
                body.forEach(line -> answer.add("<< " + line));
            }
            List<String> calls = cloud.script.takeCalls();
            String seen = Stream.concat(events ? Stream.empty() : calls.stream().map(call -> "= " + call), answer.stream())
                    .collect(Collectors.joining("\n")).replace(DIGEST, "{digest}")
                    .replaceAll("(?<=127\\.0\\.0\\.1|node\\.example):" + cloud.storagePort() + "/(shop|\")", ":{port}/$1")
                    .replaceAll("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}", "{uuid}")
                    .replaceAll("(\\?token=\\{uuid}\\.|lazuli~)[\\w-]{43}", "$1{secret}")
                    .replaceAll("(\"ticket\":\")\\p{XDigit}+", "$1{ticket}")
                    .replaceAll("(set-cookie: [^=]+)=[^;]+", "$1={session}");
            return new Exchange(exchange.given().collect(Collectors.joining("\n")) + "\n" + seen);
        }
    }

    private static byte[] request(Exchange exchange) throws IOException {
        String text = Pattern.compile("\\{(.)\\*(\\d+)}").matcher(String.join("\n", exchange.lines(">>")))
                .replaceAll(many -> many.group(1).repeat(Integer.parseInt(many.group(2))));
        byte[] body = text.equals("{package}") ? PACKAGE : text.getBytes(StandardCharsets.UTF_8);
        Map<String, String> headers = new TreeMap<>(Map.of(
                "Host", "127.0.0.1", "Authorization", "Bearer " + ScriptedCloud.TOKEN, "Content-Length", "" + body.length));
        exchange.lines(">").stream().skip(1).forEach(line -> headers.put(line.split(":")[0], line.split(":", 2)[1].strip()));
        headers.values().removeIf(String::isEmpty);
        StringBuilder head = new StringBuilder(exchange.lines(">").getFirst().replace("{digest}", DIGEST) + " HTTP/1.1\r\n");
        headers.forEach((name, value) -> head.append(name).append(": ").append(value).append("\r\n"));
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        bytes.write((head + "\r\n").getBytes(StandardCharsets.UTF_8));
        bytes.write(body);
        return bytes.toByteArray();
    }

    /** The first events of each name, in the order of the names. The server writes each event as one chunk. */
    private static Stream<String> events(InputStream in) throws IOException {
        Map<String, List<String>> byName = new TreeMap<>();
        while (byName.getOrDefault("event: load", List.of()).size() < EVENTS_OF_EACH_NAME
                || !byName.containsKey("event: status")) {
            String chunk = new String(in.readNBytes(Integer.parseInt(line(in), 16)), StandardCharsets.UTF_8);
            line(in);
            byName.computeIfAbsent(chunk.lines().findFirst().orElseThrow(), name -> new ArrayList<>()).add(chunk.strip());
        }
        return byName.values().stream().flatMap(same -> same.stream().distinct().limit(EVENTS_OF_EACH_NAME))
                .flatMap(String::lines);
    }

    private static String line(InputStream in) throws IOException {
        StringBuilder line = new StringBuilder();
        for (int next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0) {
                throw new EOFException("the answer ends after '" + line + "'");
            }
            line.append((char) next);
        }
        return line.toString().strip();
    }

    /** Not compressed and with a fixed time, so that its digest is the same everywhere. */
    private static byte[] makePackage() {
        byte[] conf = "roles.app { kind = worker, command = [sh], settings { z = 1, b = 2 }, required-settings = [a] }"
                .getBytes(StandardCharsets.UTF_8);
        CRC32 crc = new CRC32();
        crc.update(conf);
        ZipEntry entry = new ZipEntry("META-INF/lazuli/service.conf");
        entry.setMethod(ZipEntry.STORED);
        entry.setSize(conf.length);
        entry.setCrc(crc.getValue());
        entry.setTimeLocal(LocalDateTime.of(2026, 1, 1, 0, 0));
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            zip.putNextEntry(entry);
            zip.write(conf);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    private static String digest() {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(PACKAGE));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
