package io.lazuli.cli.sync;

import io.lazuli.cli.terminal.CliException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** A command that a service manager keeps running. Sources: systemd.service(5), systemd.syntax(7), launchd.plist(5). */
record Unit(List<String> command, Map<String, String> environment) {

    String forSystemd() {
        // systemd expands variables in arguments, but not in the program's name, and refuses quotes and backslashes there.
        String words = command.stream().map(word -> quoted(word).replace("$", "$$")).collect(Collectors.joining(" "));
        String variables = new TreeMap<>(environment).entrySet().stream()
                .map(variable -> "Environment=" + quoted(variable.getKey() + "=" + variable.getValue()) + "\n")
                .collect(Collectors.joining());
        return """
                [Unit]
                Description=Lazuli sync

                [Service]
                ExecStart=/bin/sh %s
                %sRestart=on-failure
                RestartSec=30
                RestartPreventExitStatus=2 %d
                SuccessExitStatus=143

                [Install]
                WantedBy=default.target""".formatted(words, variables, Outcome.QUESTION.exitStatus());
    }

    private static String quoted(String word) {
        StringBuilder text = new StringBuilder("\"");
        word.codePoints().forEach(c -> text.append(switch (c) {
            case '"', '\\' -> "\\" + (char) c;
            case '%' -> "%%";
            default -> Character.isISOControl(c) ? "\\u%04x".formatted(c) : Character.toString(c);
        }));
        return text.append('"').toString();
    }

    String forLaunchd(Path log) {
        String words = command.stream().map(word -> "    " + string(word) + "\n").collect(Collectors.joining());
        String variables = new TreeMap<>(environment).entrySet().stream()
                .map(variable -> "    <key>" + variable.getKey() + "</key>" + string(variable.getValue()) + "\n")
                .collect(Collectors.joining());
        return """
                <?xml version="1.0" encoding="UTF-8"?>
                <plist version="1.0">
                <dict>
                  <key>Label</key><string>io.lazuli.sync</string>
                  <key>ProgramArguments</key>
                  <array>
                %s  </array>
                  <key>EnvironmentVariables</key>
                  <dict>
                %s  </dict>
                  <key>RunAtLoad</key><true/>
                  <key>KeepAlive</key><dict><key>SuccessfulExit</key><false/></dict>
                  <key>ThrottleInterval</key><integer>30</integer>
                  <key>StandardErrorPath</key>%s
                </dict>
                </plist>""".formatted(words, variables, string(log.toString()));
    }

    private static String string(String text) {
        if (text.chars().anyMatch(c -> Character.isISOControl(c) && c != '\n' && c != '\t')) {
            throw new CliException("launchd takes no path with control characters");
        }
        return "<string>" + text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;") + "</string>";
    }
}
