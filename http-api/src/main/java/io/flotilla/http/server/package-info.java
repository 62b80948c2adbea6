/**
 * The HTTP server. It knows no single route: the node gives it a list.
 *
 * <p>Start at {@link io.flotilla.http.server.HttpServer#start}, then read {@code Api}. It finds each request's route in the
 * {@code RouteTable}, checks origin, credential and permission, and calls the handler. {@code Connections} limits the connections.
 */
package io.flotilla.http.server;
