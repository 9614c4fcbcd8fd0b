package io.lazuli.spec.role;

import io.lazuli.kernel.wire.WireMessage;

/** One version of a secret of the deployment's project. Only the node that runs the code reads its value. */
public record SecretRef(String name, int version) implements WireMessage {}
