package io.lazuli.storage.protocol.http;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SasPermissionsTest extends BlobEdgeFixture {

    @Test
    void findingByTagsNeedsTheResourceTypeObject() throws IOException {
        start("");
        String find = "GET /shop?comp=blobs&where=%22k%22%3D'v'&";
        expect(200, find + sas("o", "f"));
        assertHolds("AuthorizationResourceTypeMismatch", expect(403, find + sas("sc", "f")));
        assertHolds("AuthorizationPermissionMismatch", expect(403, find + sas("o", "rl")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"box/a?", "box?restype=container&"})
    void thePermissionToDeleteOnlyBreaksLeases(String resource) throws IOException {
        start("");
        String lease = "PUT /shop/" + resource + "comp=lease&";
        expect(201, lease + sas("co", "w"), "x-ms-lease-action: acquire", "x-ms-lease-duration: -1");
        for (String action : List.of("acquire", "renew", "change", "release")) {
            assertHolds("AuthorizationPermissionMismatch", expect(403, lease + sas("co", "d"), "x-ms-lease-action: " + action));
        }
        expect(202, lease + sas("co", "d"), "x-ms-lease-action: break");
    }
}
