package io.lazuli.storage.protocol.analytics;

import io.lazuli.security.BearerToken;
import io.lazuli.security.DelegatedSas;
import io.lazuli.security.SasVerifier;
import io.lazuli.security.StorageService;
import io.lazuli.storage.partition.blob.BlobCommand;
import io.lazuli.storage.partition.properties.ServiceProperties;
import io.lazuli.storage.protocol.http.FinishedRequest;
import io.lazuli.storage.protocol.http.ServiceRequest;
import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Collectors;

/** Names and outcomes of requests. Source: "Storage Analytics logged operations and status messages". */
final class LoggedOperations {

    /** Each has its switch in the service properties. */
    enum Type {
        READ,
        WRITE,
        DELETE;

        boolean isOn(ServiceProperties.Logging logging) {
            return switch (this) {
                case READ -> logging.read();
                case WRITE -> logging.write();
                case DELETE -> logging.delete();
            };
        }
    }

    /** What the sender has offered, whether or not it was accepted. */
    enum Authentication {
        AUTHENTICATED("authenticated", ""),
        OAUTH("bearer", "OAuth"),
        SAS("sas", "SAS"),
        DELEGATION_SAS("DelegationSas", "SAS"),
        ANONYMOUS("anonymous", "Anonymous");

        final String word;
        private final String statusPrefix;

        Authentication(String word, String statusPrefix) {
            this.word = word;
            this.statusPrefix = statusPrefix;
        }

        static Authentication of(ServiceRequest head) {
            if (head.header("Authorization") != null) {
                return BearerToken.of(head.header("Authorization")) == null ? AUTHENTICATED : OAUTH;
            }
            if (DelegatedSas.isIn(head.query())) {
                return DELEGATION_SAS;
            }
            return SasVerifier.isSigned(head.query()) ? SAS : ANONYMOUS;
        }
    }

    private static final String ERROR_CODES_SINCE = "2017-04-17";

    private LoggedOperations() {}

    /** All but the client errors of anonymous requests. */
    static boolean isLogged(FinishedRequest request) {
        return request.head() != null
                && (request.status() / 100 != 4 || Authentication.of(request.head()) != Authentication.ANONYMOUS);
    }

    /** Whether anybody could have sent it, also to a private account. */
    static boolean isUnverified(FinishedRequest request) {
        return !request.credentials().areOfAccount() && (request.status() >= 400 || request.operation().equals("PREFLIGHT"));
    }

    static Type type(FinishedRequest request) {
        if (request.operation().startsWith("DELETE_") || request.operation().equals("CLEAR_MESSAGES")) {
            return Type.DELETE;
        }
        return request.write() ? Type.WRITE : Type.READ;
    }

    static String name(FinishedRequest request) {
        String service = request.service().name();
        String operation = request.operation();
        ServiceRequest head = request.head();
        String words = switch (operation) {
            case "PREFLIGHT" -> service + "_PREFLIGHT_REQUEST";
            case "GET_SERVICE_PROPERTIES", "SET_SERVICE_PROPERTIES", "GET_SERVICE_STATS", "GET_METADATA", "SET_METADATA",
                    "GET_ACL", "SET_ACL" -> operation.replaceFirst("_", "_" + service + "_");
            case "BATCH", "BATCH_IN_CONTAINER" ->
                    request.service() == StorageService.TABLE ? "ENTITY_GROUP_TRANSACTION" : "BLOB_BATCH";
            case "LEASE_BLOB" -> leaseAction(head) + "BLOB_LEASE";
            case "LEASE_CONTAINER" -> leaseAction(head) + "CONTAINER_LEASE";
            case "GET_CONTAINER_PROPERTIES" -> head.query().first("comp") == null ? operation : "GET_CONTAINER_METADATA";
            case "PUT_PAGE" -> "clear".equalsIgnoreCase(head.header("x-ms-page-write")) ? "CLEAR_PAGE" : operation;
            case "GET_PAGE_RANGES" -> "GET_PAGE_REGIONS";
            case "DELETE_VERSION", "DELETE_PERMANENTLY" -> "DELETE_BLOB";
            case "FIND_IN_CONTAINER" -> "FIND_BLOBS_BY_TAGS";
            case "ABORT_COPY" -> "ABORT_COPY_BLOB";
            case "GET_TABLE" -> "QUERY_TABLE";
            case "GET_ENTITY" -> "QUERY_ENTITY";
            case "UPSERT_REPLACE" -> "INSERT_OR_REPLACE_ENTITY";
            case "UPSERT_MERGE" -> "INSERT_OR_MERGE_ENTITY";
            default -> operation;
        };
        return Arrays.stream(words.split("_"))
                .map(word -> word.equals("ACL") ? word : word.charAt(0) + word.substring(1).toLowerCase(Locale.ROOT))
                .collect(Collectors.joining());
    }

    private static String leaseAction(ServiceRequest head) {
        return Arrays.stream(BlobCommand.LeaseAction.values())
                .filter(action -> action.name().equalsIgnoreCase(head.header("x-ms-lease-action")))
                .map(action -> action + "_").findFirst().orElse("");
    }

    static String status(FinishedRequest request) {
        String prefix = Authentication.of(request.head()).statusPrefix;
        int status = request.status();
        if (!request.delivered()) {
            return prefix + "NetworkError";
        } else if (status < 300) {
            return prefix + "Success";
        } else if (status == 401 || status == 403) {
            return prefix + "AuthorizationError";
        } else if (status == 503) {
            return prefix + "ThrottlingError";
        } else if (status >= 500) {
            return prefix + ("OperationTimedOut".equals(request.errorCode()) ? "ServerTimeoutError" : "ServerOtherError");
        }
        return request.errorCode() != null && request.head().version().isSince(ERROR_CODES_SINCE)
                ? request.errorCode() : prefix + "ClientOtherError";
    }
}
