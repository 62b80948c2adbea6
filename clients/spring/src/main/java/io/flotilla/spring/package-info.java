/**
 * Flotilla for Spring. Start with {@link io.flotilla.spring.FlotillaAutoConfiguration}, which creates the client and the adapters
 * for Spring Integration, ShedLock and Micrometer. The application may lack any of these libraries, and Spring Boot too.
 */
package io.flotilla.spring;
