/**
 * The HTTP server. It knows no single route: the node gives it a list.
 *
 * <p>Start at {@link io.flotilla.http.server.HttpServer#start}, then read {@code Api}. It finds each request's route in the
 * {@code RouteTable}, checks origin, credential and permission, and calls the handler.
 *
 * <p>The other classes move the bytes. A {@code RestConnection} serves one request at a time. Its {@code RequestParser} refuses what is not
 * valid HTTP by the {@code HeadRules}, an {@code IncomingBody} passes the body on or drops it, and a {@code ResponseWriter} sends the answer at
 * the client's pace. All of these run on the connection's thread. {@code Connections} counts what is in progress, for the limit and the stop.
 */
package io.flotilla.http.server;
