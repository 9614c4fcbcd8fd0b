package io.lazuli.packing.dockerfile;

import io.lazuli.packing.PackingException;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A Dockerfile for buildah, whose last stage is the target.
 *
 * @param documents the here-documents, by their paths below {@link #DOCUMENTS}
 * @param carriers further arguments, which have the masked values. buildah must get them through its environment
 * @param volumes of the result. The text has none, because buildah would drop what later steps write to them
 * @param ports those of TCP that the Dockerfile itself exposes, in ascending order
 * @param notes sentences for people
 * @param needsTools whether the documents must have {@link #TOOLS}
 */
public record BuildahScript(
        String text, Map<String, String> documents, Map<String, String> carriers, Set<String> volumes, List<Integer> ports,
        List<String> notes, boolean needsTools) {

    /** Each step sees the {@code /dev} of buildah, so this leaves no mount point in the image. */
    public static final String DOCUMENTS = "/dev/lazuli";
    /** The name of that directory as a context of {@code COPY --from}. */
    public static final String DOCUMENTS_CONTEXT = "here-documents";
    /** The documents below this are executable. */
    public static final String SCRIPTS = "run/";
    /** The directory among the documents that is the root of a stage with {@link #PROGRAMS} in {@code /bin}. */
    public static final String TOOLS = "tools";
    public static final List<String> PROGRAMS = List.of("sh", "chmod", "mv");

    public static BuildahScript of(Dockerfile file, BuildahInputs inputs) throws PackingException, IOException {
        return new BuildahTranslator(file, inputs).translate();
    }
}
