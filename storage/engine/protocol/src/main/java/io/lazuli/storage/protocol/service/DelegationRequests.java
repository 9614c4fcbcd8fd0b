package io.lazuli.storage.protocol.service;

import io.lazuli.kernel.Clock;
import io.lazuli.security.DelegationKey;
import io.lazuli.security.Iso8601;
import io.lazuli.security.RefusedException;
import io.lazuli.security.SharedKeyVerifier;
import io.lazuli.security.StorageService;
import io.lazuli.security.identity.Principal;
import io.lazuli.storage.protocol.http.Access;
import io.lazuli.storage.protocol.http.Reply;
import io.lazuli.storage.protocol.http.ServiceRequest;
import io.lazuli.storage.protocol.http.StorageIdentities;
import io.lazuli.storage.protocol.http.StorageProtocol.PlannedRequest;
import io.lazuli.storage.protocol.xml.XmlElement;
import io.lazuli.storage.protocol.xml.XmlWriter;
import java.time.Instant;
import java.util.Base64;
import java.util.Objects;
import java.util.Optional;

/** Gives user delegation keys for blobs or queues. Source: "Get User Delegation Key". */
public final class DelegationRequests {

    private static final int MAX_BODY_BYTES = 4 << 10;
    /** A client whose clock is ahead by less gets a key of the longest life, and no error. */
    private static final long MAX_SKEW_MILLIS = SharedKeyVerifier.MAX_CLOCK_SKEW_MILLIS;

    private final StorageService service;
    private final Optional<StorageIdentities> identities;
    private final Clock clock;

    public DelegationRequests(StorageService service, Optional<StorageIdentities> identities, Clock clock) {
        this.service = service;
        this.identities = identities;
        this.clock = clock;
    }

    public PlannedRequest key(ServiceRequest request, Access access) {
        Principal owner = access.bearer().orElseThrow(
                () -> RefusedException.failed("Only authentication scheme Bearer is supported"));
        StorageIdentities directory = identities.orElseThrow();
        String account = request.account();
        return new PlannedRequest(MAX_BODY_BYTES, body -> {
            DelegationKey key = asked(XmlBodies.root(body, "KeyInfo"), owner.id(), directory.tokens().tenantId(), request);
            return directory.delegations().begin(account, access.login().orElseThrow())
                    .thenApply(delegation -> Reply.xml(200, write(key, key.value(account, delegation.secret()))));
        });
    }

    private DelegationKey asked(XmlElement info, String ownerId, String tenantId, ServiceRequest request) {
        String boundTenant = Objects.requireNonNullElse(XmlBodies.textOf(info, "DelegatedUserTid"), "");
        if (!boundTenant.isEmpty()) {
            throw XmlBodies.invalid("DelegatedUserTid", boundTenant);
        }
        long nowMillis = clock.epochMillis();
        long lastMillis = nowMillis + DelegationKey.MAX_LIFE.toMillis();
        String start = Objects.requireNonNullElse(XmlBodies.textOf(info, "Start"), "");
        String expiry = XmlBodies.required(info, "Expiry").text().trim();
        long startMillis = start.isEmpty() ? nowMillis : millis("Start", start);
        long expiryMillis = millis("Expiry", expiry);
        if (expiryMillis <= Math.max(startMillis, nowMillis) || expiryMillis > lastMillis + MAX_SKEW_MILLIS) {
            throw XmlBodies.invalid("Expiry", expiry);
        }
        return DelegationKey.of(ownerId, tenantId, Instant.ofEpochMilli(startMillis),
                Instant.ofEpochMilli(Math.min(expiryMillis, lastMillis)), service, request.version().date());
    }

    private static long millis(String name, String text) {
        return Iso8601.parseMillis(text).orElseThrow(() -> XmlBodies.invalid(name, text));
    }

    private static byte[] write(DelegationKey key, byte[] value) {
        return new XmlWriter(MAX_BODY_BYTES).open("UserDelegationKey")
                .element("SignedOid", key.ownerId()).element("SignedTid", key.tenantId())
                .element("SignedStart", key.start()).element("SignedExpiry", key.expiry())
                .element("SignedService", key.service()).element("SignedVersion", key.version())
                .element("Value", Base64.getEncoder().encodeToString(value))
                .close("UserDelegationKey").toBytes();
    }
}
