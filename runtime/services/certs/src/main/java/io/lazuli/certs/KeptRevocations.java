package io.lazuli.certs;

import io.lazuli.kernel.files.DurableFiles;
import io.lazuli.net.certificate.RevokedSerials;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import org.slf4j.LoggerFactory;

/** A node's own copy of the revoked certificates. It needs them before it opens a port, when the store cannot answer yet. */
public final class KeptRevocations {

    private static final String FILE = "revoked-certificates";

    private KeptRevocations() {}

    /** None if the file is damaged; the cloud's list replaces it. */
    public static Set<String> read(Path data) {
        try {
            return RevokedSerials.read(data.resolve(FILE));
        } catch (IOException e) {
            LoggerFactory.getLogger(KeptRevocations.class).warn("{}; it is written again once the store answers", e.getMessage());
            return Set.of();
        }
    }

    static void write(Path data, Set<String> serials) throws IOException {
        DurableFiles.replace(data.resolve(FILE), RevokedSerials.text(serials));
    }
}
