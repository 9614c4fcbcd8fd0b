package io.lazuli.bench;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;

/** A container of a benchmark's cloud, with a signature that permits all that a folder needs. */
record SyncContainer(URI account, String name, String signature) {

    static SyncContainer create(LaunchedCloud cloud, String name) throws IOException, InterruptedException {
        Path file = Files.writeString(cloud.directoryOf("first"), "first");
        cloud.lazuli("blob", "put", file.toString(), name + "/first");
        String link = cloud.lazuli("blob", "url", name, "--permissions", "racwdl").strip();
        return new SyncContainer(cloud.endpoints(Workload.Service.BLOB).getFirst(), name, URI.create(link).getRawQuery());
    }

    /** The same container by way of a link. */
    SyncContainer behind(CountedLink link) throws IOException {
        return new SyncContainer(URI.create("http://" + account.getHost() + ":" + link.relayTo(account.getPort())
                + account.getPath()), name, signature);
    }
}
