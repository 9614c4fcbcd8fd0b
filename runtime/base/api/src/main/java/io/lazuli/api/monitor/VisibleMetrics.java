package io.lazuli.api.monitor;

import io.lazuli.api.Resource;
import io.lazuli.api.View;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Cuts metrics in the text format of Prometheus down to a view. Pure. */
public final class VisibleMetrics {

    /** One label behind the brace or the label before. So a value that looks like a label is never taken for one. */
    private static final Pattern LABEL = Pattern.compile("\\G,?(\\w+)=\"((?:[^\"\\\\]++|\\\\.)*+)\"");

    /** Adds up the names that get no series of their own, whoever owns them. */
    private static final String REST = "other";

    private VisibleMetrics() {}

    /** Keeps the series whose labels name only what the view has. One that names nothing of a project is the cloud's. */
    public static String visibleIn(View view, String text) {
        if (view.seesAll()) {
            return text;
        }
        StringBuilder visible = new StringBuilder();
        StringBuilder comments = new StringBuilder();
        for (String line : text.split("\n")) {
            if (line.startsWith("#")) {
                if (!familyOf(line).equals(familyOf(comments.toString()))) {
                    comments.setLength(0);
                }
                comments.append(line).append('\n');
            } else if (sees(view, line)) {
                visible.append(comments).append(line).append('\n');
                comments.setLength(0);
            }
        }
        return visible.toString();
    }

    private static String familyOf(String comment) {
        String[] words = comment.split("\\s", 4);
        return words.length > 2 ? words[2] : "";
    }

    private static boolean sees(View view, String series) {
        List<Resource> named = new ArrayList<>();
        Matcher label = LABEL.matcher(series.substring(series.indexOf('{') + 1));
        while (label.find()) {
            if (label.group(1).equals("deployment")) {
                named.add(Resource.deployment(label.group(2)));
            } else if (label.group(1).equals("account")) {
                named.add(Resource.account(label.group(2)));
            } else if (label.group(1).equals("database")) {
                named.add(Resource.database(label.group(2)));
            }
        }
        named.removeIf(resource -> resource.name().equals(REST) && resource.kind() != Resource.Kind.DATABASE);
        return named.isEmpty() ? view.project().isEmpty() && view.seesCloud() : named.stream().allMatch(view::sees);
    }
}
