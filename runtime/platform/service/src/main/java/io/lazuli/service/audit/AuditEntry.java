package io.lazuli.service.audit;

/**
 * One change, refusal, or reading of a key or secret. It has no value of a setting and no body.
 *
 * @param principal empty if the caller is unknown
 * @param address of the client
 * @param action the method and the declared path of the endpoint
 * @param target the path as it was sent, without the query
 * @param resource the text form of a {@link io.lazuli.api.Resource}
 * @param project empty for the cloud; the log looks it up if it is empty for a deployment or an account
 * @param detail a few words on what was changed, such as the name of a new token; may be empty
 * @param status of the answer
 * @param code of the error, or empty
 */
public record AuditEntry(Kind kind, String principal, String address, String action, String target,
        String resource, String project, String detail, int status, String code) {

    /** Why a request is recorded. */
    public enum Kind {
        CHANGE,
        /** A key or a secret was asked for. */
        DISCLOSURE,
        REFUSAL,
        /** Data were written by a route that is called at a high rate. Equal requests share one row. */
        DATA
    }
}
