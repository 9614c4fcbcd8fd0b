package io.lazuli.packing.compose;

import java.util.HashSet;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A template of Dokploy puts its own scheme and port around a domain. This corrects them to those that the cloud serves. */
final class RealAddresses {

    private final Set<Address> addresses = new HashSet<>();

    /** @param port with its colon; empty for the usual one */
    private record Address(boolean secure, String host, String port) {}

    /** Returns the URL without its scheme. */
    String add(String url) {
        String rest = url.replaceFirst("^\\w++://", "");
        String[] parts = rest.split("/", 2)[0].split("(?=:\\d++$)", 2);
        addresses.add(new Address(url.startsWith("https:"), parts[0], parts.length == 2 ? parts[1] : ""));
        return rest;
    }

    String correct(String text) {
        String corrected = text;
        for (Address address : addresses) {
            if (!corrected.contains(address.host())) {
                continue;
            }
            String subdomain = "[\\w.-]{0,253}?";
            String authority = Pattern.quote(address.host() + address.port());
            String host = Matcher.quoteReplacement(address.host());
            corrected = corrected
                    // The template adds a port of its own.
                    .replaceAll(authority + "(?=:\\d)", host)
                    // A mail address has no port. The user of a URL follows a slash or a colon.
                    .replaceAll("(?<![\\w.+:/)-])([\\w.+-]{1,64}+@" + subdomain + ")" + authority, "$1" + host)
                    .replaceAll("\\b(http|ws)s?(://" + subdomain + authority + ")(?![\\w:-]|\\.\\w)",
                            address.secure() ? "$1s$2" : "$1$2");
        }
        return corrected;
    }
}
