package io.lazuli.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

@AlsoHttp2Instances
class OwnCookiesTest extends GatewayFixture {

    @OverProtocols
    void aRoleGetsAllCookiesButThoseOfConsoles() throws Exception {
        start("");
        client().request("GET /", "Cookie: lazuli-console-1=x; a=\"1 2\";b=lazuli-console-; lazuli-console-2=y",
                "cookie: lazuli-console-3=z", "Cookie: c=3;  d");
        // The fields of an HTTP/2 client are joined.
        String separator = protocols.http1Client() ? "|" : "; ";
        assertEquals("a=\"1 2\";b=lazuli-console-" + separator + "c=3;  d", first.accept().head().get("Cookie"));
    }

    @OverProtocols
    void aRoleCannotSetTheCookieOfAConsole() throws Exception {
        start("");
        Wire client = client().request("GET /");
        first.asked().send("""
                HTTP/1.1 200 OK
                Set-Cookie: a=lazuli-console-
                set-cookie: lazuli-console-1=x; Path=/api/v1
                Set-Cookie: = lazuli-console-1=x
                Set-Cookie: b=2; HttpOnly
                Content-Length: 0

                """);
        assertEquals("a=lazuli-console-|b=2; HttpOnly", client.head().get("Set-Cookie"));
    }

    @OverProtocols
    void aRoleNeitherGetsNorSetsTheCookiesOfTheIssuerAndOfOtherApplications() throws Exception {
        start("");
        Wire client = client().request("GET /", "Cookie: lazuli-auth-session=x; a=1; __Host-lazuli-auth-site.blog.=y");
        Wire instance = first.accept();
        assertEquals("a=1", instance.head().get("Cookie"));
        instance.send("""
                HTTP/1.1 200 OK
                Set-Cookie: lazuli-auth-session=x
                Set-Cookie: __Host-lazuli-auth-flow.blog.=x; Secure; Path=/
                Set-Cookie: b=2
                Content-Length: 0

                """);
        assertEquals("b=2", client.head().get("Set-Cookie"));
    }

    @OverHttp1(OverHttp1.WEBSOCKET)
    void theSameHoldsForTheUpgradeToAWebSocket() throws Exception {
        start("");
        Wire client = client().request("GET /", "Connection: Upgrade", "Upgrade: websocket", "Cookie: lazuli-console-1=x");
        Wire instance = first.accept();
        assertNull(instance.head().get("Cookie"));
        instance.send("HTTP/1.1 101 Switching\nConnection: Upgrade\nUpgrade: websocket\nSet-Cookie: lazuli-console-1=y\n\n");
        Wire.Head answer = client.head();
        assertEquals(101, answer.status());
        assertNull(answer.get("Set-Cookie"));
    }
}
