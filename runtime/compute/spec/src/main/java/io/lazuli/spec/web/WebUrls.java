package io.lazuli.spec.web;

import java.util.List;

/** Tells where clients reach a web role by way of this node's gateway. */
public interface WebUrls {

    /** Its default address comes first. */
    List<String> of(WebRoleInfo role);
}
