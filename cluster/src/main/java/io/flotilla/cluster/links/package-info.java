/**
 * What nodes tell each other about their links, over remoting. {@link io.flotilla.cluster.links.LinkProtocol} has the
 * messages, and {@link io.flotilla.cluster.links.LinkSurvey} gathers the answers for operators. The links themselves are
 * in the module {@code node}, because they need Netty.
 */
package io.flotilla.cluster.links;
