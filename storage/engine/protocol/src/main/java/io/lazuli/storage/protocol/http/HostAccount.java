package io.lazuli.storage.protocol.http;

import io.lazuli.kernel.SettingsReader;
import io.lazuli.security.AccountName;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a host name stands for.
 *
 * @param label an account's name, perhaps with {@code -secondary}
 * @param website whether it is the account's static web site
 */
public record HostAccount(String label, boolean website) {

    private static final String KEY = "custom-domains";
    private static final Pattern DOMAIN = Pattern.compile("[a-z0-9_-]+(\\.[a-z0-9_-]+)*");
    private static final Pattern VALUE = Pattern.compile("(" + AccountName.REGEX + ")(\\.web)?");

    /** Reads {@code custom-domains}. Its keys are returned in lower case. */
    static Map<String, HostAccount> customDomains(SettingsReader reader) {
        Map<String, HostAccount> domains = new HashMap<>();
        reader.stringsByName(KEY).forEach((name, text) -> {
            String domain = name.toLowerCase(Locale.ROOT);
            Matcher value = VALUE.matcher(text);
            if (!DOMAIN.matcher(domain).matches()) {
                throw reader.wrong(KEY, "must have ASCII host names without scheme and port, not '" + name + "'");
            }
            if (!value.matches()) {
                throw reader.wrong(KEY, "must give ACCOUNT or ACCOUNT.web for " + name + ", not '" + text + "'");
            }
            domains.put(domain, new HostAccount(value.group(1), value.group(2) != null));
        });
        return Map.copyOf(domains);
    }
}
