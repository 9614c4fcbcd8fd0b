package io.lazuli.packing;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Finds the files that Git has checked out in a form of which a build or its result fails without naming the cause. */
final class CheckoutFaults {

    private static final String LFS_POINTER = "version https://git-lfs.github.com/spec/";
    private static final int MAX_POINTER_BYTES = 1 << 10;

    private CheckoutFaults() {}

    /** Sentences for people. Blocks. */
    static List<String> notes(Tree tree) throws IOException, PackingException {
        List<String> pointers = new ArrayList<>();
        List<String> scripts = new ArrayList<>();
        tree.walk((path, item) -> {
            if (item instanceof Item.File file
                    && (file.bytes() < MAX_POINTER_BYTES || file.mode() == Item.Mode.EXECUTABLE || path.endsWith(".sh"))) {
                String line = tree.head(path).split("\n", 2)[0];
                if (line.startsWith(LFS_POINTER)) {
                    pointers.add(path);
                } else if (line.startsWith("#!") && line.endsWith("\r")) {
                    scripts.add(path);
                }
            }
        });
        return Stream.concat(note("Git LFS has left only a pointer in ", pointers, "; 'git lfs pull' fetches the content."),
                note("Windows line ends (CRLF) keep ", scripts, " from starting; save scripts with LF.")).toList();
    }

    private static Stream<String> note(String before, List<String> paths, String after) {
        String more = paths.size() > 1 ? " and " + (paths.size() - 1) + " more" : "";
        return paths.stream().limit(1).map(first -> before + first + more + after);
    }
}
