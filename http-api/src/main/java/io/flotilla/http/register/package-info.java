/** The routes of registers. {@code RegisterRoutes} reads the requests, and {@code RegisterAnswers} maps the replies. */
package io.flotilla.http.register;
