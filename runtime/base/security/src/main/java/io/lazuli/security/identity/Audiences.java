package io.lazuli.security.identity;

/** What tokens are for. A client asks for one with the scope {@code AUDIENCE/.default}. A trailing slash does not count. */
public final class Audiences {

    public static final String STORAGE = "https://storage.azure.com";
    public static final String WORKFLOWS = "https://durabletask.io";
    public static final String MANAGEMENT = "urn:lazuli:management";

    /** The name of a deployment follows. No token is issued for it, so none passes for an assertion. */
    public static final String ASSERTION_PREFIX = "urn:lazuli:assertion:";

    private Audiences() {}

    /** Of the web roles of a deployment. */
    public static String ofDeployment(String name) {
        return "api://" + name;
    }
}
