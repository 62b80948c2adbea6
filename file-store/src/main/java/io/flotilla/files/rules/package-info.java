/**
 * What users set for buckets and for versions of objects, as values that the namespace stores. Begin with
 * {@link io.flotilla.files.rules.BucketSetting} and {@link io.flotilla.files.rules.Traits}.
 *
 * <p>The methods here only decide, and change nothing. The S3 port checks the limits of each value.
 */
package io.flotilla.files.rules;
