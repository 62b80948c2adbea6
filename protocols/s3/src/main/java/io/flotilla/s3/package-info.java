/**
 * The S3 interface of the file store. It only translates: the store decides all that depends on stored state.
 *
 * <ol>
 *   <li>{@link io.flotilla.s3.S3Port} starts the server of the package {@code transport}.
 *   <li>{@code S3Handler} checks the signature, and turns each failure into an error response. {@code RefusalReport}
 *       decides which of them the node logs.
 *   <li>{@code S3Call} says which call a request is, {@code AcceptedHeaders} which headers it may have, and
 *       {@code Calls} which method serves it.
 *   <li>These methods get names only from {@code RequestAccess}, which first asks {@link io.flotilla.s3.S3Permissions}.
 * </ol>
 *
 * <p>A call makes all its checks before it reads the body, because the first read sends {@code 100 Continue}.
 */
package io.flotilla.s3;
