package io.lazuli.sync;

import java.util.regex.Pattern;

/** Knows the names under which programs keep the old or the new content of a file while they save it. Pure. */
final class TemporaryNames {

    private static final Pattern FILE = Pattern.compile(
            "(?is)\\.?~.*|.*~|.*\\.(te?mp|bak|backup|old|orig|wbk|xlk|part|crdownload)|[0-9a-f]{8}|\\.goutputstream-.*");
    /** macOS saves through a folder. */
    private static final Pattern PATH =
            Pattern.compile("\\.sb-[0-9a-f]{8}-|\\(A Document Being Saved By |(^|/)\\.TemporaryItems/");

    private TemporaryNames() {}

    /** Whether this rename may be a step of a save, so that the document is to stay where it is. */
    static boolean mayBeSave(String from, String to) {
        return isTemporary(from) || isTemporary(to) || isDerived(from, to) || isDerived(to, from);
    }

    private static boolean isTemporary(String name) {
        return FILE.matcher(file(name)).matches() || PATH.matcher(name).find();
    }

    /** As {@code .plan.odt.Xy12ab} is from {@code plan.odt}. */
    private static boolean isDerived(String name, String other) {
        String file = file(name);
        return file.indexOf('.') > 0 && file(other).contains(file) && !file(other).endsWith(file);
    }

    private static String file(String name) {
        return name.substring(SyncPaths.parent(name).length());
    }
}
