/** The S3 interface of the file store. */
package io.flotilla.s3;
