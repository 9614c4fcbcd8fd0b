package io.lazuli.host.packages;

import io.lazuli.spec.conf.InvalidPackageException;
import io.lazuli.spec.conf.InvalidPackageException.Code;
import io.lazuli.spec.role.RoleManifest;
import io.lazuli.spec.role.WebOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.zip.ZipFile;

/** Refuses a WAR that the servlet container cannot run. It loads no class. In doubt it lets the WAR pass. Blocks. */
final class WarCheck {

    private static final String CLASSES = "WEB-INF/classes/";
    private static final String CLASS_MAGIC = "\u00ca\u00fe\u00ba\u00be";
    /** A class file's major version is the version of Java and this. */
    private static final int MAJOR_OF_JAVA_0 = 44;
    private static final String SPRING = "org/springframework/beans/";
    private static final String GUICE = "com/google/inject/";

    /** A part of Jakarta EE that a servlet container lacks. */
    private enum Part {
        EJB("EJB", "ejb/(Stateless|Stateful|Singleton|MessageDriven);", "org/apache/openejb/", SPRING, GUICE),
        CDI("CDI", "enterprise/context/\\w+Scoped;",
                "org/jboss/weld/", "org/apache/webbeans/", "org/glassfish/hk2/", SPRING, GUICE),
        JSF("JSF", "faces/", "com/sun/faces/", "org/apache/myfaces/", "org/glassfish/mojarra/"),
        JPA("JPA", "persistence/Persistence(Context|Unit);",
                "org/hibernate/", "org/eclipse/persistence/", "org/apache/openjpa/", "org/datanucleus/", SPRING, GUICE),
        JMS("JMS", "jms/(ConnectionFactory|JMSContext);", "javax/jms/", "jakarta/jms/"),
        JAX_RS("JAX-RS", "ws/rs/(Path|ApplicationPath);", "org/glassfish/jersey/", "com/sun/jersey/", "org/jboss/resteasy/",
                "org/apache/cxf/", "org/restlet/", "org/apache/wink/", "org/apache/dubbo/",
                "META-INF/services/javax.ws.rs.ext.RuntimeDelegate", "META-INF/services/jakarta.ws.rs.ext.RuntimeDelegate"),
        JAX_WS("JAX-WS", "jws/WebService;", "com/sun/xml/ws/", "org/apache/cxf/", "org/apache/axis", "org/codehaus/xfire/");

        private final String label;
        private final Pattern use;
        private final List<String> providers;

        /** @param providers how the names of files begin that implement it, or that may stand in for it */
        Part(String label, String use, String... providers) {
            this.label = label;
            this.use = Pattern.compile("Lja(vax|karta)/" + use);
            this.providers = List.of(providers);
        }
    }

    /** Each with the first file that uses it. */
    private final Map<Part, String> lacking = new EnumMap<>(Part.class);
    private int files;
    private boolean hasWebInf;
    private boolean hasModules;
    private int newestJava;
    private String newestClass = "";

    private WarCheck() {}

    /** Reads each WAR once, however many roles run it. */
    static void check(List<RoleManifest> roles, Path packageFile) throws IOException, InvalidPackageException {
        Map<String, String> firstRoles = new LinkedHashMap<>();
        roles.stream().filter(role -> role.options().web().runsWar())
                .forEach(role -> firstRoles.putIfAbsent(role.options().web().war(), role.name()));
        for (Map.Entry<String, String> war : firstRoles.entrySet()) {
            check(war.getValue(), war.getKey(), packageFile, firstRoles.size());
        }
    }

    /** @param wars how many the package has */
    static void check(String role, String path, Path packageFile, int wars) throws IOException, InvalidPackageException {
        String who = "the WAR " + (path.equals(WebOptions.WHOLE_PACKAGE) ? "" : "'" + path + "' ") + "of role '" + role + "'";
        try (ZipFile zip = new ZipFile(packageFile.toFile())) {
            WarEntries war = new WarEntries(zip, path, wars);
            WarCheck found = new WarCheck();
            war.readOwn(found::note);
            if (found.files == 0 && war.wasWhole()) {
                throw new InvalidPackageException(Code.INVALID_SERVICE_CONF,
                        who + (zip.getEntry(path) == null ? " is not in the package" : " is empty or no zip archive"));
            }
            if (found.hasModules && !found.hasWebInf) {
                throw new InvalidPackageException(Code.UNUSABLE_CLASS,
                        who + " is an EAR, which needs a full Jakarta EE server; deploy the WARs in it one by one");
            }
            if (found.newestJava > Runtime.version().feature()) {
                throw new InvalidPackageException(Code.UNUSABLE_CLASS, who + " is compiled for Java " + found.newestJava + " ("
                        + found.newestClass + "), but this node has Java " + Runtime.version().feature());
            }
            if (!found.lacking.isEmpty()) {
                war.readOwn((name, bytes) -> found.noteProvider(name.replace(CLASSES, "")));
                war.readLibraries((name, bytes) -> found.noteProvider(name));
            }
            if (!found.lacking.isEmpty() && war.wasWhole()) {
                throw new InvalidPackageException(Code.UNUSABLE_CLASS, who + " needs a full Jakarta EE server: it uses "
                        + found.describeLacking() + " and brings no implementation; add one to WEB-INF/lib, or run such a server"
                        + " as a program");
            }
        }
    }

    private void note(String name, String bytes) {
        files++;
        hasWebInf |= name.startsWith("WEB-INF/");
        hasModules |= name.equals("META-INF/application.xml") || (name.endsWith(".war") && !name.contains("/"));
        if (name.startsWith(CLASSES) && name.endsWith(".class") && !name.startsWith(CLASSES + "META-INF/")) {
            noteClass(name.substring(CLASSES.length(), name.lastIndexOf('.')).replace('/', '.'), bytes);
        }
    }

    private void noteClass(String name, String bytes) {
        int java = bytes.startsWith(CLASS_MAGIC) && bytes.length() > 7
                ? (bytes.charAt(6) << Byte.SIZE | bytes.charAt(7)) - MAJOR_OF_JAVA_0 : 0;
        if (java > newestJava) {
            newestJava = java;
            newestClass = name;
        }
        // An interface has no constructor. With these annotations it may describe a service that the WAR only calls.
        if (bytes.contains("<init>") && (bytes.contains("Ljavax/") || bytes.contains("Ljakarta/"))) {
            for (Part part : Part.values()) {
                if (!lacking.containsKey(part) && part.use.matcher(bytes).find()) {
                    lacking.put(part, name);
                }
            }
        }
    }

    private void noteProvider(String file) {
        lacking.keySet().removeIf(part -> part.providers.stream().anyMatch(file::startsWith));
    }

    private String describeLacking() {
        return lacking.entrySet().stream().map(use -> use.getKey().label + " (" + use.getValue() + ")")
                .collect(Collectors.joining(", "));
    }
}
