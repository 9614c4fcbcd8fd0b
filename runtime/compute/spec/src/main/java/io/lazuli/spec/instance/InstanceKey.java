package io.lazuli.spec.instance;

import java.util.regex.Pattern;

/** Names one instance: {@code deployment/role/index}. */
public record InstanceKey(String deployment, String role, int index) implements Comparable<InstanceKey> {

    /** Stands for the role in the key of a group. No role can have this name. It is stored, and the API shows it. */
    public static final String GROUP_ROLE = "_shared";

    private static final Pattern NAME = Pattern.compile("[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?");

    /** Names the group of the roles that share volumes. It owns the shared volumes, so these outlast every role. */
    public static InstanceKey ofGroup(String deployment) {
        return new InstanceKey(deployment, GROUP_ROLE, 0);
    }

    public boolean isGroup() {
        return role.equals(GROUP_ROLE);
    }

    /** Whether a deployment or role can have this name. */
    public static boolean isName(String name) {
        return NAME.matcher(name).matches();
    }

    /** For use in a path or URL. @throws IllegalArgumentException if no deployment or role can have this name */
    public static String checkedName(String name) {
        if (!isName(name)) {
            throw new IllegalArgumentException("not the name of a deployment or role: '" + name + "'");
        }
        return name;
    }

    /** @throws IllegalArgumentException if the text is not {@code deployment/role/index} */
    public static InstanceKey parse(String text) {
        String[] parts = text.split("/", -1);
        try {
            if (parts.length == 3 && !parts[0].isEmpty() && !parts[1].isEmpty()) {
                return new InstanceKey(parts[0], parts[1], Integer.parseInt(parts[2]));
            }
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException("an instance is named deployment/role/index, not '" + text + "'", e);
        }
        throw new IllegalArgumentException("an instance is named deployment/role/index, not '" + text + "'");
    }

    @Override
    public int compareTo(InstanceKey other) {
        int c = deployment.compareTo(other.deployment);
        c = c != 0 ? c : role.compareTo(other.role);
        return c != 0 ? c : Integer.compare(index, other.index);
    }

    @Override
    public String toString() {
        return deployment + "/" + role + "/" + index;
    }
}
