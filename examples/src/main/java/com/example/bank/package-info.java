/** Transfers between accounts, as an example of transactions. */
package com.example.bank;
