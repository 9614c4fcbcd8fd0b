package io.lazuli.storage.workflow;

import java.util.List;
import java.util.Locale;

/** The ids of durable entities: {@code @name@key}. The name is in lower case, and the key may be empty or have further @. */
public final class EntityIds {

    private static final String MARK = "@";

    private EntityIds() {}

    /** Whether the id is that of an entity. No id of a workflow is. */
    public static boolean isEntity(String id) {
        return id.startsWith(MARK);
    }

    /** Whether it has a name and a key. */
    public static boolean isWellFormed(String id) {
        return isEntity(id) && id.indexOf(MARK, 1) > 1;
    }

    /** Puts the name of an id or a prefix into lower case, and adds a missing @ in front. */
    public static String normalized(String text) {
        String marked = isEntity(text) ? text : MARK + text;
        String name = markedName(marked);
        return name.toLowerCase(Locale.ROOT) + marked.substring(name.length());
    }

    /** The entities of a critical section, each once and in the order in which they are locked. */
    public static List<String> inLockOrder(List<String> ids) {
        return ids.stream().map(EntityIds::normalized).distinct().sorted().toList();
    }

    /** The name with its @ in front. Lanes and filters have it in this form. */
    public static String markedName(String id) {
        int end = id.indexOf(MARK, 1);
        return end < 0 ? id : id.substring(0, end);
    }
}
