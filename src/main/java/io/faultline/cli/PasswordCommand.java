package io.faultline.cli;

import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
        name = "password",
        description = "Reset an instructor's password and print a one-time password.",
        mixinStandardHelpOptions = true)
final class PasswordCommand implements Callable<Integer> {

    @Parameters(
            paramLabel = "NAME",
            description = "the instructor's sign-in name; the first account is named instructor")
    private String name = "";

    @Mixin
    private StorageOptions storage = new StorageOptions();

    @Override
    public Integer call() {
        return storage.run(upkeep -> upkeep.password(name));
    }
}
