package io.lazuli.packing;

import com.typesafe.config.ConfigException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Makes the package of the folder in which a build has run. No process of the build may be left. It follows no link out. */
public final class BuiltFolder {

    private static final List<String> SITE_FOLDERS =
            List.of("dist", "build", "out", "_site", ".output/public", ".vitepress/dist", "docs/.vitepress/dist");
    /** The second has only a link to the machine's Python, which node-gyp leaves behind. */
    private static final Set<String> LEFT_OUT = Set.of(".git", "node_gyp_bins");
    /** A service.conf with no other keys leaves the roles to the other files. */
    private static final Set<String> KEYS_OF_DEPLOY = Set.of(BuildNeed.COMMAND_KEY, "name");

    private final Tree tree = new Tree();
    private final BuildOutput output;

    private BuiltFolder(BuildOutput output) {
        this.output = output;
    }

    /** Blocks. Nothing is left in {@code scratch} after a failure. */
    public static Packed pack(Path folder, BuildOutput output, Path scratch) throws IOException, PackingException {
        if (!Files.isDirectory(folder, LinkOption.NOFOLLOW_LINKS)) {
            throw new PackingException("the build has removed its own folder");
        }
        BuiltFolder built = new BuiltFolder(output);
        try {
            built.read("", DiskFolder.of(folder, new ListingBudget()));
        } catch (ListingBudget.ExceededException e) {
            throw PackingException.tooLarge(e.getMessage());
        }
        return Packer.make(scratch, built::packBy);
    }

    private void read(String parent, Item.Folder folder) throws IOException, PackingException {
        for (Map.Entry<String, Item> entry : folder.listing().list().entrySet()) {
            String path = FileNameDecoder.join(parent, entry.getKey());
            if (!LEFT_OUT.contains(entry.getKey()) && isNeeded(path, entry.getValue())) {
                tree.add(path, entry.getValue());
                if (entry.getValue() instanceof Item.Folder inner) {
                    read(path, inner);
                }
            }
        }
    }

    private boolean isNeeded(String path, Item item) throws IOException, PackingException {
        if (item instanceof Item.File file && RoleFinder.SERVICE_CONFS.contains(path)) {
            try {
                return !KEYS_OF_DEPLOY.containsAll(ServiceConfText.parse(Tree.text(path, file), path).keySet());
            } catch (ConfigException e) {
                throw new PackingException(e.getMessage());
            }
        }
        return !(item instanceof Item.Special) && !(output.kind() == BuildOutput.Kind.SITE && path.equals(NodeProject.MODULES));
    }

    private Packed packBy(Packer packer) throws IOException, PackingException {
        if (output.kind() == BuildOutput.Kind.SITE) {
            return packSite(packer);
        }
        boolean declared = RoleFinder.SERVICE_CONFS.stream().anyMatch(tree::isFile) || Procfile.pathIn(tree).isPresent();
        Optional<Packed> archive = declared ? Optional.empty() : packer.onlyPackage(tree, archives());
        if (archive.isPresent()) {
            return archive.get();
        }
        return output.kind() == BuildOutput.Kind.SOURCE || RoleFinder.declared(tree).isPresent()
                ? packer.packFolder(tree, ProcfileRules.HEROKU, false) : packSite(packer);
    }

    private List<String> archives() {
        List<String> atTop = RoleFinder.builtFiles(tree);
        return atTop.isEmpty() ? RoleFinder.builtFilesOfModules(tree) : atTop;
    }

    /** The files go into a folder of their own, so that none of them can declare a role. */
    private Packed packSite(Packer packer) throws IOException, PackingException {
        String folder = siteFolder().orElseThrow(this::nothingBuilt);
        Tree published = Selection.of((Item.Folder) tree.at(folder), any -> true).tree();
        TreeCheck.check(published);
        Tree site = new Tree();
        published.walk((path, item) -> site.add("site/" + path, item));
        byte[] conf = "roles.web { kind = web, site = site }\n".getBytes(StandardCharsets.UTF_8);
        site.add(RoleFinder.SERVICE_CONF, new Item.File(conf.length, Item.Mode.PLAIN, 0, () -> new ByteArrayInputStream(conf)));
        return new Packed(packer.packFolder(site, ProcfileRules.PLAIN, false).file(), true, true,
                Optional.of(folder + "/" + RoleFinder.INDEX + ": the web role is a static site of that folder"), List.of(),
                false);
    }

    private Optional<String> siteFolder() throws IOException, PackingException {
        List<String> candidates = new ArrayList<>(SITE_FOLDERS);
        // Angular writes into a folder with the project's name.
        if (tree.list("dist").size() == 1) {
            String project = "dist/" + tree.list("dist").getFirst();
            candidates.addAll(List.of(project + "/browser", project));
        }
        for (String folder : BuildOutput.AMBIGUOUS_FOLDERS) {
            String before = output.sourceDigests().get(folder);
            if (before == null || !tree.digestOf(folder).equals(Optional.of(before))) {
                candidates.add(folder);
            }
        }
        return candidates.stream()
                .filter(folder -> tree.at(folder) instanceof Item.Folder && tree.isFile(folder + "/" + RoleFinder.INDEX))
                .findFirst();
    }

    private PackingException nothingBuilt() {
        return new PackingException(!archives().isEmpty()
                ? archives().getFirst() + " has no Main-Class; build one executable jar with all dependencies, or add a Procfile"
                : "the build has written no executable jar or WAR, and no " + RoleFinder.INDEX + " into dist, build, out, _site,"
                        + " public, site or www; add a Procfile for a program, or for a site a service.conf with:"
                        + " roles.web { kind = web, site = FOLDER }");
    }
}
