package io.lazuli.host.packages;

import java.io.IOException;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** The two names of the servlet API. Each has a servlet container of its own. */
enum ServletApi {
    JAVAX,
    JAKARTA;

    private static final Pattern PAGE = Pattern.compile(".*\\.(jsp|jspx|jspf|tag|tagx)");
    private static final String WEB_XML = "WEB-INF/web.xml";
    /** Each of its versions has an initializer for one API, and is also used with the other. */
    private static final String LOGBACK = "ch.qos.logback.";

    /** Counts the files that speak for each API. */
    private static final class Votes {

        private int leadOfJakarta;

        void add(boolean javax, boolean jakarta) {
            leadOfJakarta += (jakarta ? 1 : 0) - (javax ? 1 : 0);
        }

        /** A class names the classes that it uses with slashes, and does so only in its constant pool. */
        void addClass(String name, String bytes) {
            boolean isApi = name.startsWith("javax/") || name.startsWith("jakarta/");
            if (name.endsWith(".class") && !isApi) {
                add(bytes.contains("javax/servlet/") || bytes.contains("javax/websocket/"),
                        bytes.contains("jakarta/servlet/") || bytes.contains("jakarta/websocket/"));
            }
        }

        Optional<ServletApi> winner() {
            return leadOfJakarta == 0 ? Optional.empty() : Optional.of(leadOfJakarta > 0 ? JAKARTA : JAVAX);
        }
    }

    /**
     * The first of these that prefers one API decides: the WAR's own classes, the frameworks that want to be started by a
     * container, its pages, the classes of its libraries, and the age of its {@code web.xml}. Libraries come late, because many
     * have an unused adapter for servlets. An old {@code web.xml} comes last, because it also works with the new API.
     */
    static ServletApi of(WarEntries war) throws IOException {
        Votes classes = new Votes();
        Votes pages = new Votes();
        Votes age = new Votes();
        war.readOwn((name, bytes) -> {
            if (name.startsWith("WEB-INF/classes/")) {
                classes.addClass(name, bytes);
            } else if (name.equals(WEB_XML)) {
                pages.add(false, bytes.contains("jakarta.ee/xml/ns"));
                age.add(true, false);
            } else if (PAGE.matcher(name).matches()) {
                pages.add(bytes.contains("javax.servlet."),
                        bytes.contains("jakarta.servlet.") || bytes.contains("jakarta.tags."));
            }
        });
        Votes frameworks = new Votes();
        Votes libraries = new Votes();
        if (classes.winner().isEmpty()) {
            war.readLibraries((name, bytes) -> {
                if (!bytes.contains(LOGBACK)) {
                    frameworks.add(name.equals(JAVAX.initializers()), name.equals(JAKARTA.initializers()));
                }
                libraries.addClass(name, bytes);
            });
        }
        return classes.winner().or(frameworks::winner).or(pages::winner).or(libraries::winner).or(age::winner).orElse(JAKARTA);
    }

    /** The first name of its packages, and the name of its container's folder. */
    String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    private String initializers() {
        return "META-INF/services/" + word() + ".servlet.ServletContainerInitializer";
    }
}
