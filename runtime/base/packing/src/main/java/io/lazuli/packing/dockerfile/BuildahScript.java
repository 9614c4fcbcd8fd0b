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
 */
public record BuildahScript(
        String text, Map<String, String> documents, Map<String, String> carriers, Set<String> volumes, List<Integer> ports,
        List<String> notes) {

    /** Each step sees the {@code /dev} of buildah, so this leaves no mount point in the image. */
    public static final String DOCUMENTS = "/dev/lazuli";
    /** The name of that directory as a context of {@code COPY --from}. */
    public static final String DOCUMENTS_CONTEXT = "here-documents";
    /** The documents below this are executable. */
    public static final String SCRIPTS = "run/";

    public static BuildahScript of(Dockerfile file, BuildahInputs inputs) throws PackingException, IOException {
        return new BuildahTranslator(file, inputs).translate();
    }
}
