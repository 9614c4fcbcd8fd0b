package io.lazuli.spec.conf;

import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigValue;
import io.lazuli.spec.conf.InvalidPackageException.Code;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** The rules for a role's settings, wherever they come from. */
final class RoleSettings {

    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0," + (PackageLimits.MAX_SETTING_NAME_CHARS - 1) + "}");
    /** Images expect names such as {@code _APP_ENV} and {@code Logging:Level}. */
    private static final Pattern NAME_IN_IMAGE = Pattern.compile("[!-~&&[^=]]{1," + PackageLimits.MAX_SETTING_NAME_CHARS + "}");

    private RoleSettings() {}

    static Map<String, String> read(RoleDraft role, String key) throws InvalidPackageException {
        String name = role.spec().name();
        if (!(role.keys().get(key) instanceof ConfigObject object)) {
            throw ServiceConf.invalid("'settings' of role '" + name + "' must be an object");
        }
        Map<String, String> settings = new TreeMap<>();
        for (Map.Entry<String, ConfigValue> setting : object.entrySet()) {
            switch (setting.getValue().valueType()) {
                case STRING, NUMBER, BOOLEAN -> settings.put(setting.getKey(), ServiceConf.scalar(object, setting.getKey()));
                case OBJECT, LIST, NULL -> throw new InvalidPackageException(Code.INVALID_SETTING, "setting '" + setting.getKey()
                        + "' of role '" + name + "' must be a string, a number or true or false; a name with dots needs quotes");
            }
        }
        check(name, settings, role.options().hasImage());
        return settings;
    }

    static List<String> required(RoleDraft role, String key) throws InvalidPackageException {
        for (String setting : new HashSet<>(role.strings(key))) {
            checkName(role.spec().name(), setting, role.options().hasImage());
        }
        return role.strings(key);
    }

    static void check(String role, Map<String, String> settings, boolean image) throws InvalidPackageException {
        int most = image ? PackageLimits.MAX_SETTINGS_PER_IMAGE : PackageLimits.MAX_SETTINGS_PER_ROLE;
        if (settings.size() > most) {
            throw new InvalidPackageException(Code.OUT_OF_RANGE, "role '" + role + "' can have at most "
                    + most + " settings, not " + settings.size());
        }
        for (Map.Entry<String, String> setting : settings.entrySet()) {
            checkName(role, setting.getKey(), image);
            if (!image && setting.getValue().length() > PackageLimits.MAX_SETTING_VALUE_CHARS) {
                throw new InvalidPackageException(Code.OUT_OF_RANGE, "setting '" + setting.getKey() + "' of role '" + role + "' has "
                        + setting.getValue().length() + " characters, more than " + PackageLimits.MAX_SETTING_VALUE_CHARS);
            }
        }
    }

    static void checkName(String role, String name, boolean image) throws InvalidPackageException {
        if (image && !NAME_IN_IMAGE.matcher(name).matches()) {
            throw new InvalidPackageException(Code.INVALID_SETTING, "a setting's name has 1 to "
                    + PackageLimits.MAX_SETTING_NAME_CHARS + " ASCII characters, and no space or '=': '" + name + "' of role '"
                    + role + "'");
        }
        if (!image && !NAME.matcher(name).matches()) {
            throw new InvalidPackageException(Code.INVALID_SETTING, "a setting's name has 1 to " + PackageLimits.MAX_SETTING_NAME_CHARS
                    + " of A-Z a-z 0-9 . _ - and begins with a letter or digit: '" + name + "' of role '" + role + "'");
        }
    }
}
