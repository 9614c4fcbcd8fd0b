package io.lazuli.packing.dockerfile;

import io.lazuli.packing.image.ImageLock;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * A stage that applies a symbolic mode, which buildah 1.28 lacks. It gets the sources of a copy and the node's {@code chmod}, and
 * the copy then takes the files from there. So the mode touches no other file, and needs no program or right in the image.
 *
 * @param mode passes {@link #isSymbolic}
 * @param copy the step, with its sources and destination expanded, and without {@code --chmod} and {@code --chown}
 */
record ChmodStage(String name, String mode, CopyStep copy) {

    /** It has one entry for each file that keeps its name, or one directory whose content is to be copied. */
    private static final String COPIED = "/copied";
    private static final String CONTENT = COPIED + "/content/";

    /** Whether the text follows the grammar of chmod(1). */
    static boolean isSymbolic(String mode) {
        return Stream.of(mode.split(",", -1))
                .allMatch(clause -> clause.matches("[ugoa]*+(?:[-+=](?:[ugo]|[rwxXst]*+))++"));
    }

    /** The step that takes the place of the copy. */
    CopyStep result(List<String> flags, CopyStep written) {
        return new CopyStep("COPY", flags, name, List.of(COPIED + "/*"), written.destination(), written.json());
    }

    /** A single file may go to a destination that names a file, so it must stay a file here. */
    List<String> lines() {
        List<String> lines = new ArrayList<>(List.of("FROM scratch AS " + name,
                "COPY --from=" + BuildahScript.DOCUMENTS_CONTEXT + " " + BuildahScript.TOOLS + " /"));
        // BuildKit applies a mode without a umask.
        String script = "umask 0; /bin/chmod -R -- " + mode + " " + COPIED;
        String source = copy.sources().getFirst();
        if (copy.sources().size() > 1 || copy.destination().endsWith("/") || copy.flags().contains("--parents")) {
            lines.add(copyTo(CONTENT));
        } else if (SourcePattern.isAddress(source)) {
            lines.add(copyTo(COPIED + "/"));
        } else if (SourcePattern.of("", source).isPresent()) {
            // Only a further copy shows whether the pattern has matched files or directories.
            lines.addAll(List.of(copyTo(CONTENT), copyTo("/match")));
            script += "; if [ -f /match ]; then /bin/mv " + CONTENT + " /files; /bin/mv -T /files " + COPIED + "; fi";
        } else {
            String last = ImageLock.normalized(source).replaceFirst(".*/", "");
            lines.add(copyTo(last.isEmpty() || last.equals("..") ? CONTENT : COPIED + "/" + last));
        }
        lines.add("RUN set -e; " + script);
        return lines;
    }

    private String copyTo(String destination) {
        return new CopyStep(copy.keyword(), copy.flags(), copy.from(),
                copy.sources().stream().map(DockerfileWords::quote).toList(), DockerfileWords.quote(destination), true).text();
    }
}
