/** A shop that uses the thin client. */
package com.example.shop;
