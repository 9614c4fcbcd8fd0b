package io.lazuli.fleet.settings;

import java.util.concurrent.CompletionStage;

/** What a new node needs to agree with the others. Any thread. */
public interface SharedSettings {

    /** The content of its settings file. It has secrets, and also the shared settings that only this node's own file has. */
    CompletionStage<String> fileForNewNode();
}
