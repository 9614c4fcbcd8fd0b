/**
 * The one address of all databases. A connection passes {@code Negotiation}, {@code HeldConnection} and {@code Session}.
 *
 * <ul>
 * <li><b>The proxy fences nobody.</b> The standbys do. An old route costs time or gives an old read, but loses no commit.
 * <li><b>A connection can change its server until the first answer.</b> The proxy has no password, so it cannot repeat a login. A
 *     server tells only after the login that it is in recovery, and a writer then gets an error.
 * <li><b>The leg to the server is plain</b>, within the tunnel if there is one. A server with TLS would offer channel binding,
 *     and drivers would bind to the proxy's certificate.
 * <li><b>Sessions are scanned, not decoded.</b> Types and lengths tell which requests are open. Buffers pass as they were read.
 * <li><b>After a cancel, all answers wait for a standby.</b> The server's warning is no guide, because
 *     {@code client_min_messages} hides it, and a procedure can commit before any answer. The doubt covers each request that has
 *     begun when the server closes the cancel's connection, because the signal is sent by then.
 * <li><b>A timeout is a cancel that the proxy does not see.</b> So the server's warning makes answers wait too. Where it is
 *     hidden, the end of each request of 100 ms or more waits for the primary's agent, which finds the warning in the log. That
 *     needs no standby unless the warning is there. Rows alone never wait for that, so a pipeline can read its own commit early.
 * <li><b>A cancel is offered to all edges.</b> A secret of four bytes has no room for the name of a node.
 * <li><b>The proxy has event loops of its own</b>, so that no query waits behind the checksum of a blob.
 * </ul>
 */
package io.lazuli.database.proxy;
