/**
 * Uploads by HTML form: {@link io.flotilla.s3.form.FormReader} reads the body, and {@code FormPolicy} checks its
 * fields.
 */
package io.flotilla.s3.form;
