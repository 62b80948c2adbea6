/** Tests of {@code kv export} and {@code kv import} with a real node and a real etcd. */
package io.flotilla.scenarios.transfer;
