package io.lazuli.samples.soap;

import jakarta.jws.WebParam;
import jakarta.jws.WebService;

/** A SOAP service. JAX-WS makes its WSDL from this class, and {@code sun-jaxws.xml} gives it its path. */
@WebService(targetNamespace = "urn:lazuli:samples:soap")
public class Temperatures {

    private static final double ABSOLUTE_ZERO_CELSIUS = -273.15;

    /** Below absolute zero the caller gets a SOAP fault. */
    public double toFahrenheit(@WebParam(name = "celsius") double celsius) throws TooColdException {
        if (celsius < ABSOLUTE_ZERO_CELSIUS) {
            throw new TooColdException(celsius + " degrees Celsius is below absolute zero");
        }
        return celsius * 9 / 5 + 32;
    }
}
