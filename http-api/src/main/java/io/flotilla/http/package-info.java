/**
 * The REST API of a node. It only translates between HTTP and the interfaces behind it.
 *
 * <p>Start at {@link io.flotilla.http.HttpServer#start}, then read {@code Api}. It parses each request into a {@code Target} and finds its
 * {@code Route}. The handler (a class whose name ends with {@code Routes}) calls a service, such as
 * {@link io.flotilla.kv.KvClient}, {@link io.flotilla.cluster.admin.ClusterAdmin} or {@link io.flotilla.mapreduce.job.JobClient}.
 * {@code Answers} turns the typed reply into a response. Only {@code Answers} maps outcomes to status codes.
 *
 * <p>An invalid request throws a {@code RefusedException}, whose {@code Problem} (RFC 9457) becomes the response. Input that is not valid HTTP
 * is answered by {@link io.flotilla.http.ProblemParsingErrorHandler}.
 *
 * <p>Memory is bounded: {@code Connections} limits the number of connections, {@code ByteBudget} limits the total size of request bodies and
 * large responses, and {@code Bodies} limits each body. No code in this package blocks a thread.
 */
package io.flotilla.http;
