package io.lazuli.api.backup;

import io.lazuli.api.Endpoint;
import io.lazuli.api.InPath;
import io.lazuli.api.Permission;
import io.lazuli.api.Reveals;

/** The calls of backups and restores that run outside the cloud. */
public final class TransferApi {

    public static final Endpoint<Transfer, byte[]> CALL = Endpoint.put(
            "/transfer/{operation}", Permission.OWN, Transfer.class, byte[].class,
            "Carries out one step of a backup or a restore, in the command line's own format")
            .revealing(Reveals.SECRETS).by(Endpoint.Transport.STREAM);

    /** The error code of {@link BackupException.Reason#WORKING}. */
    public static final String WORKING = "StillWorking";

    private TransferApi() {}

    public record Transfer(@InPath String operation) {}
}
