package io.lazuli.spec.packages;

import java.nio.file.Path;
import java.util.concurrent.CompletionStage;

/** Where node agents get role packages from. */
public interface PackageFetcher {

    /** Brings the package to this machine. The caller verifies the file against the digest, and may remove it. */
    CompletionStage<Path> fetch(String digest);
}
