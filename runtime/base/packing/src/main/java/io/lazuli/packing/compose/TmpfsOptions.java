package io.lazuli.packing.compose;

import java.util.ArrayList;
import java.util.List;

/** Translates the options of a {@code tmpfs} into those of the role's key. */
final class TmpfsOptions {

    private TmpfsOptions() {}

    /** For the text after the colon of {@code /tmp:size=64m,mode=1777}. */
    static String ofText(YamlValue entry, String text) {
        List<String> options = new ArrayList<>();
        for (String option : text.split(",")) {
            if (option.matches("size=\\d.*[^%]|size=\\d")) {
                addSize(options, ComposeUnits.bytes(entry, option.substring("size=".length())));
            } else if (option.matches("mode=0?[0-7]{1,4}|[ug]id=\\d{1,5}|(no)?exec|ro")) {
                options.add(option.replaceFirst("^mode=0(?=\\d{4})", "mode="));
            } else if (!option.matches("|rw|nosuid|nodev")) {
                entry.warn("the tmpfs option '" + option + "' is ignored");
            }
        }
        return String.join(",", options);
    }

    /** For a mount of the type {@code tmpfs}. Its mode is a number of YAML, which is octal only after a zero. */
    static String ofMount(YamlValue mount, boolean readOnly) {
        List<String> options = new ArrayList<>(readOnly ? List.of("ro") : List.of());
        mount.get("tmpfs").ifPresent(block -> {
            block.ignoreAllBut("size", "mode");
            block.get("size").ifPresent(size -> addSize(options, ComposeUnits.bytes(size, size.text())));
            block.get("mode").ifPresent(mode -> {
                if (!mode.text().matches("0o?[0-7]{1,4}|[1-9]\\d{0,3}")) {
                    throw mode.refusal("must be a number such as 01777");
                }
                int bits = mode.text().startsWith("0") ? Integer.parseInt(mode.text().replace("o", ""), 8)
                        : Integer.parseInt(mode.text());
                options.add("mode=" + Integer.toOctalString(bits));
            });
        });
        return String.join(",", options);
    }

    /** A size of 0 means no limit. */
    private static void addSize(List<String> options, long bytes) {
        if (bytes > 0) {
            options.add("size=" + bytes);
        }
    }
}
