/** A shop that uses the thin client. Its source needs only Java 17. */
package com.example.shop;
