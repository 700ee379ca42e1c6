/// The exit code by which a pipeline tests a verdict.
@NullMarked
package io.faultline.cli.verdict;

import org.jspecify.annotations.NullMarked;
