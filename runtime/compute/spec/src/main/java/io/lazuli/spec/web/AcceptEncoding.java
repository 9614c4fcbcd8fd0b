package io.lazuli.spec.web;

import java.util.regex.Pattern;

/** Reads the header {@code Accept-Encoding}. */
public final class AcceptEncoding {

    private static final Pattern REFUSED = Pattern.compile("(?i)\\s*q\\s*=\\s*0(\\.0*)?\\s*");

    private AcceptEncoding() {}

    public static boolean accepts(String acceptEncoding, String coding) {
        boolean byWildcard = false;
        for (String item : acceptEncoding.split(",", -1)) {
            String[] parts = item.split(";", 2);
            boolean wanted = parts.length == 1 || !REFUSED.matcher(parts[1]).matches();
            if (parts[0].strip().equalsIgnoreCase(coding)) {
                return wanted;
            }
            byWildcard |= wanted && parts[0].strip().equals("*");
        }
        return byWildcard;
    }
}
