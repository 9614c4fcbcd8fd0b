package io.lazuli.systemtest.support;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserType;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Playwright;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The machine's own Chromium, driven by Playwright, which downloads no browser. */
public record Chromium(Playwright playwright, Browser browser) implements AutoCloseable {

    private static final int PATIENCE_MILLIS = 120_000;

    public static Chromium launch() {
        return launch(System.getenv());
    }

    /** With a home directory of its own, in which it looks for the CAs that its user trusts. */
    public static Chromium launchIn(Path home) {
        return launch(Map.of("HOME", home.toString(), "PATH", System.getenv().getOrDefault("PATH", "")));
    }

    private static Chromium launch(Map<String, String> environment) {
        Optional<Path> program = Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
                .flatMap(directory -> Stream.of(Path.of(directory, "chromium"), Path.of(directory, "chromium-browser")))
                .filter(Files::isExecutable).findFirst();
        PlaywrightAssertions.setDefaultAssertionTimeout(PATIENCE_MILLIS);
        Playwright playwright = Playwright.create(
                new Playwright.CreateOptions().setEnv(Map.of("PLAYWRIGHT_SKIP_BROWSER_DOWNLOAD", "1")));
        try {
            return new Chromium(playwright, playwright.chromium().launch(new BrowserType.LaunchOptions().setEnv(environment)
                    .setExecutablePath(program.orElseThrow()).setArgs(List.of("--disable-gpu", "--disable-quic", "--no-first-run",
                            "--disable-background-networking", "--disable-component-update", "--disable-sync"))));
        } catch (RuntimeException e) {
            playwright.close();
            throw e;
        }
    }

    public Page newPage() {
        Page page = browser.newPage();
        page.setDefaultTimeout(PATIENCE_MILLIS);
        return page;
    }

    @Override
    public void close() {
        try (playwright) {
            browser.close();
        }
    }
}
