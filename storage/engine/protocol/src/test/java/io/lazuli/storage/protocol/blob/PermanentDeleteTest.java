package io.lazuli.storage.protocol.blob;

import io.lazuli.kernel.Clock;
import org.junit.jupiter.api.Test;

class PermanentDeleteTest {

    private static final String PROPERTIES = "/?restype=service&comp=properties";

    @Test
    void onlyASoftDeletedSnapshotGoesAndOnlyIfTheAccountAllowsIt() throws Exception {
        try (FakeBlobServer server = new FakeBlobServer(0, Clock.system(), Integer.MAX_VALUE)) {
            BlobWire wire = new BlobWire(server.port());
            allow(wire, false);
            wire.put("/box?restype=container", "").is(201);
            wire.put("/box/b", "kept", "x-ms-blob-type: BlockBlob").is(201);
            String snapshot = "/box/b?snapshot=" + wire.put("/box/b?comp=snapshot", "").is(201).header("x-ms-snapshot");
            String permanently = snapshot + "&deletetype=permanent";
            wire.send("DELETE", snapshot, "").is(202);
            wire.send("DELETE", permanently, "").is(409, "FeatureNotSupportedForAccount");
            wire.put("/box/b?comp=undelete", "").is(200);
            wire.get(snapshot).says("kept");

            allow(wire, true);
            wire.send("DELETE", "/box/b?deletetype=permanent", "").is(409, "OperationNotAllowedOnRootBlob");
            wire.send("DELETE", permanently, "").is(409, "FeatureNotSupportedForAccount");
            wire.send("DELETE", snapshot, "").is(202);
            wire.send("DELETE", permanently, "").is(202);
            wire.put("/box/b?comp=undelete", "").is(200);
            wire.get(snapshot).is(404, "BlobNotFound");
        }
    }

    private static void allow(BlobWire wire, boolean allowed) {
        wire.put(PROPERTIES, """
                <StorageServiceProperties><DeleteRetentionPolicy><Enabled>true</Enabled><Days>7</Days>
                <AllowPermanentDelete>%s</AllowPermanentDelete></DeleteRetentionPolicy></StorageServiceProperties>"""
                .formatted(allowed)).is(202);
    }
}
