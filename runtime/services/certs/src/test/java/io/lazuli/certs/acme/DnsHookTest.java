package io.lazuli.certs.acme;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.ConfigFactory;
import io.lazuli.testsupport.Pebble;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DnsHookTest {

    private static final String NAME = "_acme-challenge.example.test.";

    @TempDir
    Path files;

    @Test
    void itGetsThreeArgumentsNoInputAndOnlyItsOwnVariables() throws Exception {
        hook("cat; printf '%s|' \"$@\" \"$API\" \"$JAVA_HOME$USER\" > \"$0.out\"", "").present(NAME, "-a $b");
        assertEquals("present|" + NAME + "|-a $b|of-the-provider||", Files.readString(files.resolve("my hook.out")));
    }

    @Test
    void aFailureShowsTheEndOfItsOutputAsOneLineWithoutSecrets() throws IOException {
        String message = failureOf(hook("yes | head -c 300000; printf 'bad\\033\\n%s' \"$API\" >&2; exit 7", ""));
        assertTrue(message.matches("the DNS hook has ended with 7: [y ]{1,200}bad \\[hidden]"), message);
    }

    @Test
    void aHookThatWritesForEverIsEndedAtItsTimeout() throws IOException {
        String message = failureOf(hook("yes", "dns-hook-timeout = 1s"));
        assertTrue(message.startsWith("the DNS hook has not ended within 1 s"), message);
    }

    @Test
    void anInterruptEndsItWithItsChildren() throws Exception {
        Path pipe = files.resolve("my hook.pipe");
        assertEquals(0, new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor());
        DnsHook hook = hook("sleep 999 > \"$0.pipe\" & wait", "");
        Thread caller = Thread.currentThread();
        CompletableFuture<Integer> endOfPipe = new CompletableFuture<>();
        Thread.ofPlatform().daemon().start(() -> {
            try (var ofChild = Files.newInputStream(pipe)) {
                caller.interrupt();
                endOfPipe.complete(ofChild.read());
            } catch (IOException e) {
                endOfPipe.completeExceptionally(e);
            }
        });
        assertThrows(InterruptedException.class, () -> hook.present(NAME, "value"));
        assertEquals(-1, endOfPipe.get());
    }

    @Test
    void anInterruptedOrderStillCleansUp() throws IOException {
        DnsHook hook = hook("touch \"$0.$1\"", "");
        Thread.currentThread().interrupt();
        hook.cleanUp(NAME, "value");
        assertTrue(Thread.interrupted());
        assertTrue(Files.exists(files.resolve("my hook.cleanup")));
    }

    @Test
    void aMissingProgramIsNamedAndStopsNoStart() throws IOException {
        String message = failureOf(hook("", "dns-hook = missing"));
        assertTrue(message.contains(files.resolve("missing").toString()), message);
    }

    private DnsHook hook(String lines, String settings) throws IOException {
        Pebble.writeHook(files.resolve("my hook"), lines);
        return AcmeSettings.of(ConfigFactory.parseMap(Map.of("lazuli.conf-dir", files.toString())).withFallback(
                AcmeSettingsTest.config("dns-hook = my hook, dns-propagation-delay = 0s, dns-hook-secrets.API = of-the-provider, "
                        + settings))).orElseThrow().dnsHook().orElseThrow();
    }

    private static String failureOf(DnsHook hook) {
        return assertThrows(IOException.class, () -> hook.present(NAME, "value")).getMessage();
    }
}
