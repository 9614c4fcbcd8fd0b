package io.lazuli.cli.deployment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.cli.terminal.CliException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The forms of {@code --volume}. */
class VolumeFlagsTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            data               | *.volumes.data=on
            ./data/            | *.volumes.data=on *.volumes.data.path=./data/
            ~/.node-red        | *.volumes.node-red=on *.volumes.node-red.path=~/.node-red
            a/My_files         | *.volumes.a-my-files=on *.volumes.a-my-files.path=a/My_files
            data,shared        | *.volumes.data=on *.volumes.data.shared=on
            web.data, RO = off | web.volumes.data=on web.volumes.data.read-only=off
            db:/var/db         | *.volumes.db=on *.volumes.db.path=/var/db
            web.a=b1,size=1,5G | web.volumes.a=on web.volumes.a.path=b1 web.volumes.a.size=1,5G
            """)
    void aNameOrAPathIsEnough(String flag, String keys) {
        assertEquals(keys, String.join(" ", VolumeFlags.keys(List.of(flag), List.of(), "/home/me")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            .              | a directory within the package
            data=10G       | NAME,size=10G
            data=off       | --no-volume
            data,logs      | once for each volume
            Data=x         | gives no name
            ./data:/data   | not one path
            /home/me/.app  | ~/.app
            /data ~/data   | a name of its own
            """)
    void aLikelyMistakeNamesItsRemedy(String flags, String remedy) {
        String message = assertThrows(CliException.class,
                () -> VolumeFlags.keys(List.of(flags.split(" ")), List.of(), "/home/me")).getMessage();
        assertTrue(message.contains(remedy), message);
    }

    @Test
    void theChoicesOfARefusalBecomeCommandsWithoutPrivateValues() {
        List<String> arguments =
                List.of("--token=t0", "deploy", "my db.tar", "--set", "PASSWORD=p0", "--token", "t0", "--", "serve", "$A");
        assertEquals("""
                choose:
                  lazuli --token=<value> deploy 'my db.tar' --set PASSWORD=<value> --token <value> --no-volume a.b \
                -- serve '$A'  # none""", VolumeChoices.asCommands("choose:\n  --no-volume a.b  # none", arguments));
    }

    @Test
    void theChoicesLeaveOutThePasswordsOfTheImagesCommand() {
        List<String> arguments = List.of("deploy", "--key", "db.command=[serve, --requirepass, p0]", "--key=db.health=/up",
                "--", "serve", "--requirepass", "p1", "--port", "80", "--masterpass=p2", "redis://me:p3@db");
        assertEquals("""
                  lazuli deploy --key db.command=<value> --key=db.health=/up --no-volume a.b -- serve --requirepass <value> \
                --port 80 <value> <value>  # none""", VolumeChoices.asCommands("  --no-volume a.b  # none", arguments));
    }
}
