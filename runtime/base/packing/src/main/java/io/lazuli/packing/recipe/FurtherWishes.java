package io.lazuli.packing.recipe;

import io.lazuli.packing.PackingException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Collects what a source asks for beside the version that it requires. Nothing of it may refuse the source. */
final class FurtherWishes {

    private final SourceFiles source;
    private final List<ToolchainNeed> preferred = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();

    FurtherWishes(SourceFiles source) {
        this.source = source;
    }

    /** Of a file that is too large for {@link SourceFiles#text}, it gives the beginning. */
    static String textOf(SourceFiles source, String path) throws IOException {
        try {
            return source.text(path);
        } catch (PackingException tooLarge) {
            return source.tree().head(path);
        }
    }

    /** The first group of the pattern's first match. */
    Optional<SourceFiles.Pin> find(String path, String pattern) throws IOException {
        return Pattern.compile(pattern).matcher(textOf(source, path)).results().findFirst()
                .map(found -> new SourceFiles.Pin(found.group(1).strip(), path));
    }

    /** The first line of each of these files, and the tool's lines in the files of asdf and mise. */
    List<SourceFiles.Pin> pins(String toolPattern, String... paths) throws IOException {
        List<SourceFiles.Pin> pins = new ArrayList<>();
        for (String path : paths) {
            find(path, "(?m)^[ \\t]*+([^#\\s]+)").ifPresent(pins::add);
        }
        find(".tool-versions", "(?m)^(?:" + toolPattern + ")[ \\t]++([^#\\s]+)").ifPresent(pins::add);
        for (String path : List.of("mise.toml", ".mise.toml")) {
            find(path, "(?m)^(?:" + toolPattern + ") *+= *+(?:\\[ *+|\\{ *+version *+= *+)?+[\"']([^\"'\\n]++)")
                    .ifPresent(pins::add);
        }
        return pins;
    }

    /** Turns the words of a file into a need. */
    interface Reader {
        ToolchainNeed read(SourceFiles.Pin pin) throws PackingException;
    }

    /** Leaves out those that repeat the required version, or one another. */
    void prefer(List<SourceFiles.Pin> pins, ToolchainNeed required, Reader reader) {
        for (SourceFiles.Pin pin : pins) {
            try {
                ToolchainNeed wish = reader.read(pin);
                if (!wish.wanted().isEmpty() && !isSame(wish, required)
                        && preferred.stream().noneMatch(known -> isSame(wish, known))) {
                    preferred.add(wish);
                }
            } catch (PackingException unreadable) {
                warnings.add(unreadable.getMessage());
            }
        }
    }

    private static boolean isSame(ToolchainNeed one, ToolchainNeed other) {
        return one.range().equals(other.range()) && one.excluded().equals(other.excluded());
    }

    /** Warns of those of these files that the source has. */
    void passOver(List<String> paths, String reason) {
        paths.stream().filter(source::hasAny).forEach(path -> warn(path + " is passed over, because " + reason));
    }

    void warn(String sentence) {
        warnings.add(sentence);
    }

    List<ToolchainNeed> preferred() {
        return List.copyOf(preferred);
    }

    List<String> warnings() {
        return List.copyOf(warnings);
    }
}
