package io.lazuli.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Syncthing 2 with its shortest delays and at full priority. It knows only loopback addresses, and reports to nobody. */
record SyncthingPeer(Path program, Path directory, Servers servers) implements SyncTool {

    private static final String CONFIGURATION = """
            <configuration version="51">
              <folder id="files" path="%s" type="sendreceive" rescanIntervalS="3600" fsWatcherEnabled="true"
                  fsWatcherDelayS="0.01">
                <device id="%2$s"/>
                <pullerDelayS>0</pullerDelayS>
                <caseSensitiveFS>true</caseSensitiveFS>
              </folder>
              <device id="%2$s"><address>tcp://127.0.0.1:%3$d</address></device>
              <gui enabled="false"><address>127.0.0.1:0</address></gui>
              <options>
                <listenAddress>tcp://127.0.0.1:%4$d</listenAddress>
                <globalAnnounceEnabled>false</globalAnnounceEnabled>
                <localAnnounceEnabled>false</localAnnounceEnabled>
                <announceLANAddresses>false</announceLANAddresses>
                <relaysEnabled>false</relaysEnabled>
                <natEnabled>false</natEnabled>
                <stunKeepaliveStartS>0</stunKeepaliveStartS>
                <urAccepted>-1</urAccepted>
                <crashReportingEnabled>false</crashReportingEnabled>
                <autoUpgradeIntervalH>0</autoUpgradeIntervalH>
                <startBrowser>false</startBrowser>
                <setLowPriority>false</setLowPriority>
              </options>
            </configuration>
            """;

    @Override
    public String name() {
        return "Syncthing";
    }

    @Override
    public List<Process> start(Path a, Path b, List<CountedLink> links) throws IOException, InterruptedException {
        String idOfA = identify("a");
        String idOfB = identify("b");
        int portOfA = Servers.freePort();
        int portOfB = Servers.freePort();
        Process first = serve("a", a, idOfB, links.getFirst().relayTo(portOfB), portOfA);
        servers.awaitPort("syncthing-a", first, portOfA);
        return List.of(first, serve("b", b, idOfA, links.getFirst().relayTo(portOfA), portOfB));
    }

    /** Its peer is away, so it only scans. */
    @Override
    public Check check(Path folder) throws IOException, InterruptedException {
        identify("check");
        Process process = serve("check", folder, identify("b"), Servers.freePort(), Servers.freePort());
        Check check = Check.of(process, servers.log("syncthing-check"), Optional.of("Completed initial scan"));
        process.destroy();
        process.waitFor();
        return check;
    }

    /** Makes the keys of a device if it has none, and returns its id. Neither command uses the network. */
    private String identify(String device) throws IOException, InterruptedException {
        servers.run("syncthing-keys", List.of(program.toString(), "generate", "--no-port-probing", "--home=" + home(device)));
        return servers.run("syncthing-id", List.of(program.toString(), "device-id", "--home=" + home(device))).strip();
    }

    private Process serve(String device, Path folder, String peer, int portOfPeer, int port) throws IOException {
        Files.createDirectories(folder.resolve(".stfolder"));
        Files.writeString(home(device).resolve("config.xml"), CONFIGURATION.formatted(folder, peer, portOfPeer, port));
        // The variable leaves out the process that only watches the real one.
        return servers.start("syncthing-" + device, List.of("env", "STMONITORED=yes", program.toString(), "serve",
                "--no-browser", "--no-restart", "--no-upgrade", "--no-port-probing", "--home=" + home(device)));
    }

    private Path home(String device) {
        return directory.resolve("syncthing-" + device);
    }
}
