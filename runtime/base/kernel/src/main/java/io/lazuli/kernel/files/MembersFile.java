package io.lazuli.kernel.files;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The file {@code members} of a node's directory: the cluster addresses that the node has met, one in a line. It is a cache.
 *
 * @param addresses of the lines that are sound
 */
public record MembersFile(List<String> addresses, boolean damaged) {

    public static final String NAME = "members";

    private static final Pattern ADDRESS = Pattern.compile("[A-Za-z0-9._:%\\[\\]-]+:[1-9][0-9]{0,4}");
    private static final int MAX_PORT = 65_535;

    public static MembersFile read(Path data) throws IOException {
        Path file = data.resolve(NAME);
        if (!Files.exists(file)) {
            return new MembersFile(List.of(), false);
        }
        String text = Files.readString(file, StandardCharsets.ISO_8859_1);
        // A last line without its end may have lost digits.
        List<String> lines = text.substring(0, text.lastIndexOf('\n') + 1).lines().filter(line -> !line.isBlank()).toList();
        List<String> sound = lines.stream().filter(MembersFile::isAddress).toList();
        return new MembersFile(sound, !text.endsWith("\n") || sound.size() < lines.size());
    }

    private static boolean isAddress(String line) {
        return ADDRESS.matcher(line).matches() && Integer.parseInt(line.substring(line.lastIndexOf(':') + 1)) <= MAX_PORT;
    }
}
