package io.lazuli.cli.terminal;

import java.io.IOException;

/** The browser of the person at the terminal. */
public final class Browser {

    private Browser() {}

    /** Does nothing without a terminal, or if the address is not one of the web. It does not wait. */
    public static void open(String url, Console console) {
        if (Keyboard.find().isEmpty() || !url.matches("https?://.*")) {
            return;
        }
        String opener = System.getProperty("os.name").startsWith("Mac") ? "open" : "xdg-open";
        try {
            new ProcessBuilder(opener, url).redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.DISCARD).start();
        } catch (IOException e) {
            console.note("Open it in a browser; '" + opener + "' cannot be started here.");
        }
    }
}
