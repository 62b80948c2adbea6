/**
 * The OpenAPI description of the REST API. It is written by hand, in the resource folder {@code openapi}; start at
 * {@code common.yaml}. The tests compare it with the routes of a node, and with each answer that they get.
 */
package io.flotilla.http.openapi;
