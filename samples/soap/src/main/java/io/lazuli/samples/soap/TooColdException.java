package io.lazuli.samples.soap;

/** The fault that the WSDL declares. */
public class TooColdException extends Exception {

    public TooColdException(String message) {
        super(message);
    }
}
