package io.lazuli.spec.role;

/**
 * What one instance of a role needs and may use.
 *
 * @param memoryMib resident memory; 0 if the role does not say
 * @param cpuMillicores 1,000 for one core; 0 if the role does not say
 */
public record Resources(int memoryMib, int cpuMillicores) {
    public static final Resources NONE = new Resources(0, 0);

    public boolean isSet() {
        return !equals(NONE);
    }
}
