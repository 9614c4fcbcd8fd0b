package io.lazuli.packing;

import io.lazuli.packing.input.StoredInput;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;

/** Refuses a tree that would not be the same after unpacking on a node. */
final class TreeCheck {

    private static final String IGNORE_IT = "name it in " + Selection.IGNORE_FILE;
    /** Of all paths that are looked up on the way. One link can lead through 1,000 long ones. */
    private static final long MAX_LINK_CHARS = 1L << 30;
    /** A target is split into names, which takes longer than a look-up. */
    private static final int CHARS_PER_TARGET_CHAR = 16;

    private TreeCheck() {}

    static void check(Tree tree) throws IOException, PackingException {
        Map<String, Long> bytesByTop = new HashMap<>();
        LongAdder linkChars = new LongAdder();
        tree.walk((path, item) -> {
            checkName(path);
            if (item instanceof Item.Link link) {
                checkLink(tree, path, link.target(), linkChars);
            } else if (item instanceof Item.File file) {
                bytesByTop.merge(path.split("/", 2)[0], file.bytes(), Long::sum);
            }
        });
        long maxBytes = PackingLimits.maxUnpackedBytes(PackingLimits.MAX_PACKAGE_BYTES);
        if (bytesByTop.values().stream().mapToLong(Long::longValue).sum() > maxBytes) {
            throw PackingException.tooLarge("the package would have more than " + (maxBytes >> 20) + " MiB unpacked, most in '"
                    + Collections.max(bytesByTop.entrySet(), Map.Entry.comparingByValue()).getKey() + "'; if that is not needed, "
                    + IGNORE_IT);
        }
    }

    private static void checkName(String path) throws PackingException {
        String name = path.substring(path.lastIndexOf('/') + 1);
        if (name.indexOf(FileNameDecoder.UNREADABLE) >= 0) {
            throw new PackingException("the name of '" + path + "' is not in UTF-8; rename it, or " + IGNORE_IT);
        }
        if (name.contains("\\") || name.contains("\0")) {
            throw new PackingException("the name of '" + path + "' has a backslash or NUL; rename it, or " + IGNORE_IT);
        }
        if (name.getBytes(StandardCharsets.UTF_8).length > PackingLimits.MAX_NAME_BYTES) {
            throw new PackingException("the name of '" + path + "' has more than " + PackingLimits.MAX_NAME_BYTES + " bytes");
        }
    }

    private static void checkLink(Tree tree, String path, String target, LongAdder linkChars) throws PackingException {
        if (target.getBytes(StandardCharsets.UTF_8).length > PackingLimits.MAX_TARGET_BYTES) {
            throw new PackingException("the target of the symbolic link '" + path + "' has more than "
                    + PackingLimits.MAX_TARGET_BYTES + " bytes");
        }
        Optional<String> resolved = Links.resolve(path, each -> {
            String next = tree.at(each) instanceof Item.Link link ? link.target() : null;
            linkChars.add(each.length() + (next == null ? 0 : (long) CHARS_PER_TARGET_CHAR * next.length()));
            return next;
        });
        if (linkChars.sum() > MAX_LINK_CHARS && !StoredInput.isOpen()) {
            throw PackingException.tooLarge("the symbolic links take too long to follow, at '" + path
                    + "'; let them lead straight to their files");
        }
        if (resolved.isEmpty()) {
            throw refusal(tree, path,
                    "the symbolic link '" + path + "' (to '" + target + "') leads out of the package, or in a circle; ");
        }
    }

    private static PackingException refusal(Tree tree, String path, String cause) {
        for (int slash = path.indexOf('/'); slash >= 0; slash = path.indexOf('/', slash + 1)) {
            String folder = path.substring(0, slash);
            if (tree.file(folder + "/pyvenv.cfg").isPresent()) {
                return PackingException.lacksBuild(cause + "a virtual environment works only where it was made: "
                        + "use 'lazuli deploy --build', or name '" + folder + "' in " + Selection.IGNORE_FILE
                        + ", run 'pip install --target vendor -r requirements.txt', and deploy with --set PYTHONPATH=vendor");
            }
        }
        return new PackingException(cause + (Tree.names(path).contains(NodeProject.MODULES)
                ? "for a part of a workspace, deploy the whole workspace or the folder that 'pnpm deploy' writes, "
                        + "or run 'npm install --install-links'"
                : "put a copy in its place, or " + IGNORE_IT));
    }
}
