package io.lazuli.service.identity;

import java.util.Set;
import java.util.concurrent.CompletionStage;

/** Tells which groups the sign-ins of web roles name. Every node has this. Any thread. */
public interface SignInGroups {

    /** Each is a local name, or {@code PROVIDER:VALUE}. */
    CompletionStage<Set<String>> ofAllRoles();
}
