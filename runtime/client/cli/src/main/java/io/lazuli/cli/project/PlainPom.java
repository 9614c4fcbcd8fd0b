package io.lazuli.cli.project;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;
import org.xml.sax.helpers.DefaultHandler;

/**
 * Recognizes a pom whose jar has the compiler's classes, unfiltered resources, and nothing else that depends on the sources.
 * It lists what is known to be so. Profiles count whether they are active or not.
 */
final class PlainPom {

    private static final Set<String> PARTS_OF_BUILD = Set.of("finalName", "defaultGoal", "plugins", "pluginManagement");
    private static final Set<String> PARTS_OF_PLUGIN = Set.of("groupId", "artifactId", "version", "configuration", "executions");
    private static final Set<String> GOALS = Set.of("clean", "copy-dependencies", "select-jdk-toolchain");
    /** {@link JavacCall} checks the options that result from the compiler's parameters. */
    private static final Map<String, Set<String>> PARAMETERS_BY_PLUGIN = Map.of(
            "maven-clean-plugin", Set.of("excludeDefaultDirectories", "filesets"),
            "maven-resources-plugin", Set.of(),
            "maven-compiler-plugin", Set.of("release", "source", "target", "encoding", "parameters", "compilerArgs"),
            "maven-surefire-plugin", Set.of("argLine", "systemPropertyVariables"),
            "maven-jar-plugin", Set.of("forceCreation", "archive"),
            "maven-dependency-plugin", Set.of("includeScope", "outputDirectory", "prependGroupId", "stripVersion"),
            "maven-toolchains-plugin", Set.of("version"));
    /** Maven may find another library for these at any time. */
    private static final Pattern MOVING_VERSION =
            Pattern.compile(".*SNAPSHOT|LATEST|RELEASE|[\\[(].*,.*|.*\\$\\{(project\\.|pom\\.)?version}.*");

    private PlainPom() {}

    static void check(Path pom) throws NeedsMavenException {
        for (Element element : below(parse(pom), "*")) {
            String name = element.getTagName();
            String parent = element.getParentNode().getNodeName();
            if (parent.equals("properties") || parent.equals("dependency")) {
                refuseUnless(!MOVING_VERSION.matcher(text(element)).matches(), "the version " + text(element));
                continue;
            }
            switch (name) {
                case "parent", "modules", "subprojects" -> refuseUnless(false, "<" + name + ">");
                case "packaging" -> refuseUnless(text(element).equals("jar"), "the packaging " + text(element));
                case "build" -> checkChildren(element, PARTS_OF_BUILD);
                case "plugin" -> checkPlugin(element);
                case "archive" -> checkChildren(element, Set.of("manifest", "addMavenDescriptor"));
                case "goal" -> refuseUnless(GOALS.contains(text(element)), "the goal " + text(element));
                case "exists", "missing" ->
                        refuseUnless(text(element).startsWith("${lazuli.jdk}/"), "a profile that depends on a file");
                default -> { }
            }
        }
    }

    private static void checkPlugin(Element plugin) throws NeedsMavenException {
        checkChildren(plugin, PARTS_OF_PLUGIN);
        String name = children(plugin).stream().filter(child -> child.getTagName().equals("artifactId")).map(PlainPom::text)
                .findFirst().orElse("");
        boolean ofMaven = below(plugin, "groupId").stream().allMatch(group -> text(group).equals("org.apache.maven.plugins"));
        refuseUnless(ofMaven && PARAMETERS_BY_PLUGIN.containsKey(name), "the plug-in " + name);
        for (Element configuration : below(plugin, "configuration")) {
            checkChildren(configuration, PARAMETERS_BY_PLUGIN.get(name));
        }
    }

    private static void checkChildren(Element parent, Set<String> known) throws NeedsMavenException {
        for (Element child : children(parent)) {
            refuseUnless(known.contains(child.getTagName()), "<" + child.getTagName() + "> in <" + parent.getTagName() + ">");
        }
    }

    private static void refuseUnless(boolean plain, String what) throws NeedsMavenException {
        NeedsMavenException.unless(plain, "pom.xml has " + what);
    }

    private static Element parse(Path pom) throws NeedsMavenException {
        try (InputStream in = Files.newInputStream(pom)) {
            DocumentBuilderFactory factory = DocumentBuilderFactory.newDefaultInstance();
            factory.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
            DocumentBuilder parser = factory.newDocumentBuilder();
            parser.setErrorHandler(new DefaultHandler());
            return parser.parse(in).getDocumentElement();
        } catch (IOException | ParserConfigurationException | SAXException e) {
            throw new NeedsMavenException("pom.xml cannot be read (" + e.getMessage() + ")");
        }
    }

    private static List<Element> children(Element parent) {
        return below(parent, "*").stream().filter(element -> element.getParentNode().isSameNode(parent)).toList();
    }

    private static List<Element> below(Element ancestor, String name) {
        NodeList found = ancestor.getElementsByTagName(name);
        return IntStream.range(0, found.getLength()).mapToObj(index -> (Element) found.item(index)).toList();
    }

    private static String text(Element element) {
        return element.getTextContent().strip();
    }
}
