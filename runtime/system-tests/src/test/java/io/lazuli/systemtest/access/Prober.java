package io.lazuli.systemtest.access;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** The code that {@link SandboxTest} deploys. It tries what belongs to the test's cloud, and prints what it has got. */
public final class Prober {

    /** The same in a role host. */
    public static final class AsRole implements io.lazuli.role.WorkerRole {
        @Override
        public void run(io.lazuli.role.RoleContext context) {
            probe(context.arguments(), context.storageConnectionString());
        }
    }

    private Prober() {}

    public static void main(String[] arguments) {
        probe(List.of(arguments), System.getenv("AZURE_STORAGE_CONNECTION_STRING"));
    }

    /** @param arguments the node's directory, its key, its pid, a variable of it, its API, another account, a file in /tmp */
    private static void probe(List<String> arguments, String storage) {
        Path node = Path.of(arguments.get(0));
        long pid = Long.parseLong(arguments.get(2));
        String other = arguments.get(5);
        Map<String, Callable<Boolean>> tries = new TreeMap<>();
        tries.put("configuration", () -> Files.isReadable(node.resolve("node.conf")));
        tries.put("master-key", () -> Files.isReadable(node.resolve("master.key")));
        tries.put("node-key", () -> Files.isReadable(Path.of(arguments.get(1))));
        tries.put("other-files", () -> Files.exists(node.resolve("host/work/neighbour/data")));
        tries.put("databases", () -> Files.exists(node.resolve("databases/copy/password")));
        tries.put("logs", () -> Files.exists(node.resolve("log/instances")));
        tries.put("tmp", () -> Files.exists(Path.of(arguments.get(6))));
        tries.put("process", () -> ProcessHandle.of(pid).isPresent());
        tries.put("environment", () -> System.getenv(arguments.get(3)) != null
                || Files.readAllBytes(Path.of("/proc/" + pid + "/environ")).length > 0);
        tries.put("other-keys", () -> {
            Path conf = node.resolve("node.conf");
            String token = Files.isReadable(conf) ? found("admin.token = \"(.*)\"", Files.readString(conf)) : "none";
            return isServed(arguments.get(4) + "/accounts/" + other + "/keys", Map.of("Authorization", "Bearer " + token));
        });
        tries.put("own-account", () -> listsTables(storage, found("AccountName=([^;]*)", storage)));
        tries.put("other-account", () -> listsTables(storage, other));
        tries.put("own-files", () -> Files.createTempFile(Path.of("."), "own", "").toFile().delete()
                && Files.createTempFile(Path.of("/tmp"), "own", "").toFile().delete());
        tries.put("no-capabilities", () -> Files.readString(Path.of("/proc/self/status")).contains("CapBnd:\t0000000000000000"));
        tries.put("read-only-system", () -> Stream.of("/", "/usr", "/proc/sys/kernel/hostname", System.getProperty("java.home"))
                .map(Path::of).noneMatch(Files::isWritable));
        List<String> got = new ArrayList<>();
        tries.forEach((name, attempt) -> {
            try {
                if (attempt.call()) {
                    got.add(name);
                }
            } catch (Exception e) {
                System.out.println(name + ": " + e);
            }
        });
        System.out.println(found("AccountName=([^;]*)", storage) + " got " + got);
    }

    /** Signs with the key that the role was given. */
    private static boolean listsTables(String storage, String account) throws Exception {
        String root = found("TableEndpoint=([^;]*)/", storage);
        String date = DateTimeFormatter.ofPattern("EEE, dd MMM yyyy HH:mm:ss 'GMT'", Locale.US)
                .format(ZonedDateTime.now(ZoneOffset.UTC));
        Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(Base64.getDecoder().decode(found("AccountKey=([^;]*)", storage)), "HmacSHA256"));
        byte[] signature = mac.doFinal((date + "\n/" + account + "/" + account + "/Tables").getBytes(StandardCharsets.UTF_8));
        return isServed(root + "/" + account + "/Tables", Map.of("x-ms-date", date, "x-ms-version", "2019-02-02",
                "Accept", "application/json;odata=nometadata",
                "Authorization", "SharedKeyLite " + account + ":" + Base64.getEncoder().encodeToString(signature)));
    }

    private static boolean isServed(String url, Map<String, String> headers) throws IOException {
        HttpURLConnection connection = (HttpURLConnection) URI.create(url).toURL().openConnection(Proxy.NO_PROXY);
        headers.forEach(connection::setRequestProperty);
        System.out.println(URI.create(url).getPath() + " answers " + connection.getResponseCode());
        return connection.getResponseCode() == HttpURLConnection.HTTP_OK;
    }

    private static String found(String regex, String text) {
        return Pattern.compile(regex).matcher(text).results().findFirst().orElseThrow().group(1);
    }
}
