package io.lazuli.security.identity;

import static io.lazuli.security.identity.DataRole.BLOB_DATA_CONTRIBUTOR;
import static io.lazuli.security.identity.DataRole.BLOB_DATA_OWNER;
import static io.lazuli.security.identity.DataRole.BLOB_DATA_READER;
import static io.lazuli.security.identity.DataRole.BLOB_DELEGATOR;
import static io.lazuli.security.identity.DataRole.QUEUE_DATA_CONTRIBUTOR;
import static io.lazuli.security.identity.DataRole.QUEUE_DATA_MESSAGE_PROCESSOR;
import static io.lazuli.security.identity.DataRole.QUEUE_DATA_MESSAGE_SENDER;
import static io.lazuli.security.identity.DataRole.QUEUE_DATA_READER;
import static io.lazuli.security.identity.DataRole.QUEUE_DELEGATOR;
import static io.lazuli.security.identity.DataRole.TABLE_DATA_CONTRIBUTOR;
import static io.lazuli.security.identity.DataRole.TABLE_DATA_READER;
import static io.lazuli.security.identity.DataRole.WORKFLOW_DATA_CONTRIBUTOR;
import static io.lazuli.security.identity.DataRole.WORKFLOW_DATA_READER;
import static io.lazuli.security.identity.DataRole.WORKFLOW_WORKER;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What an operation on an account's data asks of a principal, and the roles that allow it. Actions of Azure that all its
 * built-in roles treat alike are one here. Sources: "Permissions for calling data operations", "Azure built-in roles".
 */
public enum DataAction {
    /** No data role allows it. */
    NONE,
    READ_BLOBS(BLOB_DATA_READER, BLOB_DATA_CONTRIBUTOR, BLOB_DATA_OWNER),
    WRITE_BLOBS(BLOB_DATA_CONTRIBUTOR, BLOB_DATA_OWNER),
    /** Tags, access policies, immutability policies, and deleting versions or for good. */
    OWN_BLOBS(BLOB_DATA_OWNER),
    DELEGATE_BLOBS(BLOB_DELEGATOR, BLOB_DATA_READER, BLOB_DATA_CONTRIBUTOR, BLOB_DATA_OWNER),
    READ_QUEUES(QUEUE_DATA_READER, QUEUE_DATA_CONTRIBUTOR),
    PEEK_MESSAGES(QUEUE_DATA_READER, QUEUE_DATA_MESSAGE_PROCESSOR, QUEUE_DATA_CONTRIBUTOR),
    SEND_MESSAGES(QUEUE_DATA_MESSAGE_SENDER, QUEUE_DATA_CONTRIBUTOR),
    PROCESS_MESSAGES(QUEUE_DATA_MESSAGE_PROCESSOR, QUEUE_DATA_CONTRIBUTOR),
    WRITE_QUEUES(QUEUE_DATA_CONTRIBUTOR),
    DELEGATE_QUEUES(QUEUE_DELEGATOR, QUEUE_DATA_READER, QUEUE_DATA_CONTRIBUTOR),
    READ_TABLES(TABLE_DATA_READER, TABLE_DATA_CONTRIBUTOR),
    WRITE_TABLES(TABLE_DATA_CONTRIBUTOR),
    REACH_HUBS(WORKFLOW_DATA_READER, WORKFLOW_WORKER, WORKFLOW_DATA_CONTRIBUTOR),
    READ_WORKFLOWS(WORKFLOW_DATA_READER, WORKFLOW_DATA_CONTRIBUTOR),
    RUN_WORKFLOWS(WORKFLOW_WORKER, WORKFLOW_DATA_CONTRIBUTOR),
    WRITE_WORKFLOWS(WORKFLOW_DATA_CONTRIBUTOR);

    private static final String ACCOUNT = "account/";

    /** By the word of each role, what stands between the account and a name in its scopes, such as {@code /queue/}. */
    @SuppressWarnings("ImmutableEnumChecker")
    private final Map<String, String> infixes;

    DataAction(DataRole... roles) {
        infixes = Stream.of(roles).collect(
                Collectors.toUnmodifiableMap(DataRole::word, role -> "/" + role.child().orElse("") + "/"));
    }

    /**
     * @param name of a container, queue, table or hub, in any letter case. It is empty for the account itself. It is null if
     *     any will do, because only the request's body names it
     */
    public record Need(DataAction action, String name) {

        /** It allocates nothing. */
        public boolean isMetBy(Principal principal, String account) {
            List<RoleGrant> grants = principal.grants();
            for (int i = 0; i < grants.size(); i++) {
                if (isMetBy(grants.get(i), account)) {
                    return true;
                }
            }
            return false;
        }

        /** The account in which this grant meets the need. */
        public Optional<String> accountOf(RoleGrant grant) {
            return Stream.of(grant.scope().split("/")).skip(1).findFirst().filter(account -> isMetBy(grant, account));
        }

        private boolean isMetBy(RoleGrant grant, String account) {
            String infix = action.infixes.get(grant.role());
            String scope = grant.scope();
            if (infix == null || !scope.startsWith(ACCOUNT) || !scope.startsWith(account, ACCOUNT.length())) {
                return false;
            }
            int end = ACCOUNT.length() + account.length();
            int nameAt = end + infix.length();
            return scope.length() == end || scope.startsWith(infix, end) && scope.length() > nameAt && (name == null
                    || scope.length() - nameAt == name.length() && scope.regionMatches(true, nameAt, name, 0, name.length()));
        }
    }

    /** @param name as in {@link Need} */
    public Need on(String name) {
        return new Need(this, name);
    }
}
