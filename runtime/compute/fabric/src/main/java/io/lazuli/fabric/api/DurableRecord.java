package io.lazuli.fabric.api;

import io.lazuli.fabric.durable.FabricDurableSerializer;

/** Marks what the fabric keeps in the journal: Pekko hands such objects to {@link FabricDurableSerializer}. */
public interface DurableRecord {}
