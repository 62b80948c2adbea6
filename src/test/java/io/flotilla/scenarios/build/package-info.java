/**
 * Steps and checks of the build itself. {@code ErrorProne} lints all modules, and {@code Summary} says at the end which tests have not run.
 * {@code TagsTest} checks that each test is in a tier, and each slow one in one of the {@code Areas}.
 */
package io.flotilla.scenarios.build;
