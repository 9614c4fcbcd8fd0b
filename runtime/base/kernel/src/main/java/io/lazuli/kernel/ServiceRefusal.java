package io.lazuli.kernel;

/** An exception by which a part of the cloud refuses a request. Its message is for people. */
public interface ServiceRefusal {

    /** Whether the same request may succeed a little later. */
    boolean isTemporary();
}
