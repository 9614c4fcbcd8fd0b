package io.lazuli.spec.role;

import java.util.List;

/**
 * Who may reach a role through the gateway.
 *
 * @param groups of which a user needs one; local names, or {@code PROVIDER:VALUE}. Empty for all local users
 * @param exempt prefixes of whole segments that need no sign-in. Each begins with a slash, ends without one, and has no escapes
 * @param deploymentCreatedAtMillis tells the deployment from another of its name; 0 in a package and in {@link #OFF}
 * @param origins whose pages may call the role with a bearer token, as browsers write them
 */
public record SignInRule(
        Mode mode, List<String> groups, List<String> exempt, long deploymentCreatedAtMillis, List<String> origins) {

    public static final SignInRule OFF = new SignInRule(Mode.OFF, List.of(), List.of(), 0);

    /** The strictest is the last. */
    public enum Mode { OFF, OPTIONAL, REQUIRED }

    public SignInRule {
        groups = List.copyOf(groups);
        exempt = List.copyOf(exempt);
        // A node of an earlier version sends none.
        origins = origins == null ? List.of() : List.copyOf(origins);
    }

    public SignInRule(Mode mode, List<String> groups, List<String> exempt, long deploymentCreatedAtMillis) {
        this(mode, groups, exempt, deploymentCreatedAtMillis, List.of());
    }

    /** A node of an earlier version sends none. */
    public static SignInRule orOff(SignInRule sent) {
        return sent == null ? OFF : sent;
    }

    public boolean isOn() {
        return mode != Mode.OFF;
    }

    /** The same rule in the deployment that was created then. */
    public SignInRule ofDeployment(long createdAtMillis) {
        return isOn() ? new SignInRule(mode, groups, exempt, createdAtMillis, origins) : OFF;
    }
}
