/**
 * How an application gets the results of its calls. {@link io.flotilla.kv.call.OpenCalls} ends them when the client
 * closes, and {@link io.flotilla.kv.call.Callbacks} runs the application's code outside the actors.
 */
package io.flotilla.kv.call;
