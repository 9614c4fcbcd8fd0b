package io.lazuli.samples.teamsite.documents;

import java.util.regex.Pattern;

/** The names under which programs keep a file while they save or fetch it. */
final class TemporaryNames {

    /** Excel's new content has eight hexadecimal digits for a name. */
    private static final Pattern TEMPORARY = Pattern.compile("(?s).*(~|\\.(?i:tmp|part|partial|crdownload))|\\..*\\.sw[a-p]"
            + "|\\.(goutputstream-|fuse_hidden|smbdelete|nfs\\p{XDigit}{8}).*|(?![0-9]{8})[0-9A-F]{8}");
    /** Programs on macOS save through such a folder. */
    private static final Pattern IN_TEMPORARY_FOLDER =
            Pattern.compile("\\.sb-\\p{XDigit}{8}-\\p{Alnum}{6}(/|$)|(^|/)\\.TemporaryItems/");
    /** People also give such names to what they want to keep. */
    private static final Pattern DOUBTFUL = Pattern.compile("(?s)[0-9]{8}|.*\\.(?i:bak|wbk|xlk)");

    private TemporaryNames() {}

    /** What another program writes there never becomes a document. */
    static boolean isTemporary(String path) {
        return !BlobPaths.isListed(path) || TEMPORARY.matcher(BlobPaths.nameOf(path)).matches()
                || IN_TEMPORARY_FOLDER.matcher(path).find();
    }

    /** Also true of a name that becomes a document if it outlasts a save. */
    static boolean mayBeTemporary(String path) {
        return isTemporary(path) || DOUBTFUL.matcher(BlobPaths.nameOf(path)).matches();
    }
}
