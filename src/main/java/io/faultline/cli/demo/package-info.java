/// Servers with sample data: `run --demo`, and the server of `./faultline dev`.
@NullMarked
package io.faultline.cli.demo;

import org.jspecify.annotations.NullMarked;
