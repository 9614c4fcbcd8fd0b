package io.lazuli.sync.remote;

import io.lazuli.security.BlobSas;
import io.lazuli.security.DelegatedSas;
import io.lazuli.security.DelegationKey;
import io.lazuli.security.SharedAccessSignature;
import io.lazuli.security.SigningKey;
import io.lazuli.storage.client.BlobPaths;
import io.lazuli.storage.client.StorageAnswer;
import io.lazuli.storage.client.StorageRequest;
import io.lazuli.sync.RemoteException;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/**
 * A link that is to be made for a file or a folder.
 *
 * @param name below the place's prefix, without a slash at its end; empty for the synced folder itself
 */
public record Share(RemoteLocation location, String name, boolean folder, boolean writable, Instant until) {

    public String signedWithKey(Access access, String key) {
        return url(access) + "?" + terms().token(location.account(), SigningKey.ofBase64(key));
    }

    /** Signs with a user delegation key. So the link allows no more than its maker may, and ends with that user. */
    public String signedByUser(Access access) throws RemoteException {
        List<String> accountUrls = access.containerUrls().stream().map(url -> url.substring(0, url.lastIndexOf('/'))).toList();
        byte[] body = ("<KeyInfo><Expiry>" + expiry() + "</Expiry></KeyInfo>").getBytes(StandardCharsets.US_ASCII);
        try (Connection account =
                new Connection(location, new Access(accountUrls, access.credential(), access.trust(), ""), Optional::empty)) {
            StorageAnswer answer = account.send(
                    StorageRequest.of("POST", "/?restype=service&comp=userdelegationkey").withBody(body, body.length));
            if (answer.status() == HttpURLConnection.HTTP_FORBIDDEN) {
                throw new RemoteException(RemoteException.Reason.REFUSED, "to make links you need a role; an owner gives it with "
                        + "'lazuli grant user/NAME blob-delegator --scope account/" + location.account() + "'");
            }
            XmlRecords.Entry key = account.read(answer, xml -> XmlRecords.read(xml, "UserDelegationKey", (part, none) -> { }));
            DelegationKey delegation = new DelegationKey(key.text("SignedOid"), key.text("SignedTid"), key.text("SignedStart"),
                    key.text("SignedExpiry"), key.text("SignedService"), key.text("SignedVersion"));
            return url(access) + "?" + new DelegatedSas(terms(), delegation, "")
                    .tokenByValue(location.account(), SigningKey.ofBase64(key.text("Value")));
        }
    }

    /** In the letters of {@code sp}. */
    public String permissions() {
        return (writable ? "rcw" : "r") + (folder && writable ? "d" : "") + (folder ? "l" : "");
    }

    /** Within the container; empty for all of it. */
    public String path() {
        return (location.prefix() + name).replaceFirst("/\\z", "");
    }

    private BlobSas terms() {
        String kind = !folder ? "b" : path().isEmpty() ? "c" : "d";
        String depth = kind.equals("d") ? Integer.toString(path().split("/").length) : "";
        return new BlobSas(kind, location.container(), path(), SharedAccessSignature.DEFAULT_VERSION, permissions(), "", expiry(),
                "", "", "", "", "", depth, BlobSas.ResponseHeaders.NONE);
    }

    private String expiry() {
        return until.truncatedTo(ChronoUnit.SECONDS).toString();
    }

    private String url(Access access) {
        return access.containerUrls().getFirst() + (path().isEmpty() ? "" : "/" + BlobPaths.encode(path()));
    }
}
