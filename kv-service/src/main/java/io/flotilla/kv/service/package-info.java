/** Puts the store on a node: {@link io.flotilla.kv.service.KvService}. */
package io.flotilla.kv.service;
