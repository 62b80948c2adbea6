/**
 * What all routes of the REST API use. Routes only translate between HTTP and the interfaces behind them.
 *
 * <p>Start at {@link io.flotilla.http.Route}: a method, a path, a permission and a handler. A handler gets a
 * {@link io.flotilla.http.Call}, and gives a {@link io.flotilla.http.Response}. The packages {@code store}, {@code cluster}, {@code jobs} and
 * {@code access} have the routes, each in a class whose name ends with {@code Routes}. The package {@code server} receives the requests.
 *
 * <p>An invalid request throws a {@code RefusedException}, whose {@code Problem} (RFC 9457) becomes the response.
 *
 * <p>Memory is bounded: a {@code FairBudget} limits the total size of request bodies and large responses, and {@code Bodies} limits each body.
 * No code in these packages blocks a thread: a handler runs on a thread that serves many connections.
 */
package io.flotilla.http;
