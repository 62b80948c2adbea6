/** The locks of Spring Integration, as locks in Flotilla. Start with {@link io.flotilla.spring.FlotillaLockRegistry}. */
package io.flotilla.spring;
