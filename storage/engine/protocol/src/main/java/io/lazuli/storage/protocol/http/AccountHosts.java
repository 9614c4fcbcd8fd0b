package io.lazuli.storage.protocol.http;

import io.lazuli.security.AccountName;
import io.lazuli.security.StorageService;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Which host names of a service name an account: custom domains, {@code account.queue.DOMAIN} and its like, and for web sites
 * {@code account.web.DOMAIN}, also with a zone: {@code account.z1.web.DOMAIN}.
 */
final class AccountHosts implements RequestTarget.Hosts {

    private static final Pattern HOST = Pattern.compile(
            "(" + AccountName.REGEX + "(?:-secondary)?)\\.(?:(blob|queue|table)|(?:z[0-9]{1,3}\\.)?web)\\..+");

    /** No host names an account. */
    static final AccountHosts NONE = new AccountHosts(null, Map.of(), account -> false);

    private final StorageService service;
    private final Map<String, HostAccount> customDomains;
    private final Predicate<String> isAccount;
    /** Spares the pattern for the host that clients with the account in the path send each time. */
    private volatile String lastUnmatchedName;

    /** @param isAccount throws {@code KeysUnknownException} while that is not known */
    AccountHosts(StorageService service, Map<String, HostAccount> customDomains, Predicate<String> isAccount) {
        this.service = service;
        this.customDomains = customDomains;
        this.isAccount = isAccount;
    }

    /** If neither account exists, the host's is chosen. Clients of a deleted account then get 403, not an error of the path. */
    @Override
    public HostAccount accountOf(String authority, String firstSegment) {
        if (service == null) {
            return null;
        }
        String name = name(authority);
        HostAccount custom = customDomains.get(name);
        if (custom != null) {
            return custom.website() && service != StorageService.BLOB ? null : custom;
        }
        if (name.equals(lastUnmatchedName)) {
            return null;
        }
        Matcher host = HOST.matcher(name);
        if (!host.matches()) {
            lastUnmatchedName = name;
            return null;
        }
        boolean website = host.group(2) == null;
        boolean ofService = website ? service == StorageService.BLOB : service.label().equals(host.group(2));
        return ofService && (exists(host.group(1)) || !exists(firstSegment)) ? new HostAccount(host.group(1), website) : null;
    }

    /** Whether {@code other} leads to this service, given that {@code own} does. Their accounts may differ. */
    boolean isSameService(RequestTarget own, RequestTarget other) {
        return !other.website() && (customDomains.containsKey(name(other.authority()))
                || isSame(own.authority(), other.authority()) || isSame(withoutAccount(own), withoutAccount(other)));
    }

    /** Compares two authorities. The default ports of HTTP and HTTPS may be left out. */
    static boolean isSame(String one, String other) {
        return withoutDefaultPort(one).equalsIgnoreCase(withoutDefaultPort(other));
    }

    private boolean exists(String label) {
        return isAccount.test(RequestTarget.accountOfLabel(label));
    }

    private static String withoutAccount(RequestTarget target) {
        String authority = target.authority();
        boolean labelled = target.hostStyle() && HOST.matcher(name(authority)).matches();
        return labelled ? authority.substring(authority.indexOf('.') + 1) : authority;
    }

    private static String withoutDefaultPort(String authority) {
        return authority.endsWith(":80") || authority.endsWith(":443") ? name(authority) : authority;
    }

    /** In lower case, without port and final dot. */
    private static String name(String authority) {
        int colon = authority.lastIndexOf(':');
        int end = colon > authority.lastIndexOf(']') ? colon : authority.length();
        return authority.substring(0, authority.startsWith(".", end - 1) ? end - 1 : end).toLowerCase(Locale.ROOT);
    }
}
