package shop;

import javax.websocket.OnMessage;
import javax.websocket.Session;
import javax.websocket.server.ServerEndpoint;

/** A WebSocket. */
@ServerEndpoint("/echo")
public class Echo {

    @OnMessage
    public String echo(String text, Session session) {
        return text + ", idle for " + session.getMaxIdleTimeout();
    }
}
