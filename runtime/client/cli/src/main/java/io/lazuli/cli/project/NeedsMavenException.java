package io.lazuli.cli.project;

/** Only Maven can tell what the package would be. The message is the reason, and fits after "because". */
final class NeedsMavenException extends Exception {

    private static final long serialVersionUID = 1;

    NeedsMavenException(String reason) {
        super(reason);
    }

    static void unless(boolean certain, String reason) throws NeedsMavenException {
        if (!certain) {
            throw new NeedsMavenException(reason);
        }
    }
}
