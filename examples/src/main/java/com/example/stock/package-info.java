/** A state machine for an embedded node. See {@code docs/embedding.md}. */
package com.example.stock;
