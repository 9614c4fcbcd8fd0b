package io.lazuli.security;

import java.util.List;
import java.util.StringJoiner;
import java.util.regex.Pattern;

/**
 * A signature that a user delegation key has made. Source: "Create a user delegation SAS" of the Azure Storage REST reference.
 *
 * @param terms what it has in common with a service signature: a {@link BlobSas} or a {@link QueueSas}
 * @param correlationId {@code scid}, which means nothing to the service
 */
public record DelegatedSas(SharedAccessSignature terms, DelegationKey key, String correlationId) {

    /** Of signatures and keys for blobs. */
    public static final String BLOBS_SINCE = "2018-11-09";
    /** Of signatures and keys for queues. From this version on a signature can also be bound to a user. */
    public static final String QUEUES_SINCE = "2025-07-05";

    private static final String AGENTS_SINCE = "2020-02-10";
    private static final String REQUEST_PARTS_SINCE = "2026-04-06";
    /** They limit a signature in ways that are not checked here. So their signed lines are always empty. */
    private static final List<String> REFUSED_FIELDS = List.of("si", "saoid", "suoid", "skdutid", "sduoid", "ses", "srh", "srq");
    private static final Pattern GUID = Pattern.compile("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}");

    /** Whether the query's signature is of this kind. */
    public static boolean isIn(QueryString query) {
        return query.first("skoid") != null && SasVerifier.isSigned(query);
    }

    /**
     * As a request brings it.
     *
     * @param resource the container or queue that is asked for
     * @param blob that is asked for, null if it is none
     * @throws RefusedException if a field is missing, comes twice or cannot be honoured
     */
    public static DelegatedSas of(StorageService service, QueryString query, String resource, String blob) {
        SharedAccessSignature terms = switch (service) {
            case BLOB -> BlobSas.of(query, resource, blob);
            case QUEUE -> QueueSas.of(query, resource);
            case TABLE, FILE -> throw RefusedException.failed("Only blobs and queues have user delegation signatures.");
        };
        for (QueryString.Parameter parameter : query.parameters()) {
            String name = ServiceSasText.lowerCase(parameter.name());
            if (REFUSED_FIELDS.contains(name) && !parameter.value().isEmpty()) {
                throw RefusedException.failed("This cloud does not support " + name + " in a user delegation signature.");
            }
        }
        SasTerms.requireFields(terms);
        SasVerifier.requireNoDoubles(query);
        String since = service == StorageService.BLOB ? BLOBS_SINCE : QUEUES_SINCE;
        if (terms.version().compareTo(since) < 0) {
            throw RefusedException.failed("sv must be " + since + " or later.");
        }
        DelegationKey key = new DelegationKey(required(query, "skoid"), required(query, "sktid"), required(query, "skt"),
                required(query, "ske"), required(query, "sks"), required(query, "skv"));
        if (!GUID.matcher(key.ownerId()).matches() || !key.service().equals(String.valueOf(service.code()))) {
            throw RefusedException.failed("skoid must be a GUID, and sks must be " + service.code() + ".");
        }
        return new DelegatedSas(terms, key, SharedAccessSignature.field(query, "scid"));
    }

    private static String required(QueryString query, String name) {
        String value = SharedAccessSignature.field(query, name);
        SasTerms.requirePresent(name, value);
        return value;
    }

    /** What the delegation key signs. */
    public String stringToSign(String account) {
        return switch (terms) {
            case BlobSas blob -> ofBlob(account, blob);
            case QueueSas queue -> begin("/queue/" + account + "/" + queue.queue()).add("").add("")
                    .add(queue.sourceIps()).add(queue.protocols()).add(queue.version()).toString();
            case AccountSas other -> throw new IllegalStateException("no delegation key signs for an account");
            case TableSas other -> throw new IllegalStateException("no delegation key signs for a table");
        };
    }

    private StringJoiner begin(String resource) {
        return new StringJoiner("\n").add(terms.permissions()).add(terms.start()).add(terms.expiry()).add(resource)
                .add(key.ownerId()).add(key.tenantId()).add(key.start()).add(key.expiry()).add(key.service()).add(key.version());
    }

    private String ofBlob(String account, BlobSas blob) {
        StringJoiner lines = begin("/blob/" + account + "/" + blob.resource());
        if (isSince(AGENTS_SINCE)) {
            lines.add("").add("").add(correlationId);
        }
        if (isSince(QUEUES_SINCE)) {
            lines.add("").add("");
        }
        lines.add(blob.sourceIps()).add(blob.protocols()).add(blob.version()).add(blob.kind()).add(blob.state());
        if (isSince(BlobSas.ENCRYPTION_SCOPE_SINCE)) {
            lines.add("");
        }
        if (isSince(REQUEST_PARTS_SINCE)) {
            lines.add("").add("");
        }
        BlobSas.ResponseHeaders headers = blob.responseHeaders();
        return lines.add(headers.cacheControl()).add(headers.contentDisposition()).add(headers.contentEncoding())
                .add(headers.contentLanguage()).add(headers.contentType()).toString();
    }

    private boolean isSince(String version) {
        return terms.version().compareTo(version) >= 0;
    }

    /**
     * The token as it is appended to a URI's query.
     *
     * @param secret of the key's owner
     */
    public String token(String account, SigningKey secret) {
        return tokenByValue(account, new SigningKey(key.value(account, secret)));
    }

    /** The same for a client, which has only the value of the delegation key. */
    public String tokenByValue(String account, SigningKey value) {
        SharedAccessSignature.Token token = terms instanceof BlobSas blob ? blob.fields() : ServiceSasText.token(terms);
        return token.add("skoid", key.ownerId()).add("sktid", key.tenantId()).add("skt", key.start()).add("ske", key.expiry())
                .add("sks", key.service()).add("skv", key.version()).add("scid", correlationId)
                .signed(value.signBase64(stringToSign(account)));
    }
}
