package io.lazuli.service.databases;

import java.util.Map;
import java.util.concurrent.CompletionStage;

/** Tells the projects of SQL databases. It returns at once. */
public interface DatabaseOwners {

    /** By the databases' names. It has every change that was stored before the call. */
    CompletionStage<Map<String, String>> all();
}
